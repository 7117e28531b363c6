# Makes a running server use its certificate files for new connections. Any other server reads them at its next start.
set -eu
systemctl is-active --quiet mariadb.service || exit 0
# With the provider plugin (MariaDB 11), each option is a separate variable.
order="wsrep_provider_options='socket.ssl_reload=1'"
[ -z "$(mariadb -NBe "SHOW GLOBAL VARIABLES LIKE 'wsrep_provider_socket_ssl_reload'")" ] || order=wsrep_provider_socket_ssl_reload=ON
mariadb -e "SET GLOBAL $order"
