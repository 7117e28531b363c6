# Sets Galera timeouts, such as evs.install_timeout=PT7.5S, on a running server.
# usage: check|set NAME=VALUE...
set -eu
verb=$1
shift
now=$(mariadb -NBe 'SELECT @@wsrep_provider_options' | tr -d ' ' | tr ';' '\n')
# With the provider plugin (MariaDB 11) each option is a variable of its own, in seconds.
assignment() {
  variable=wsrep_provider_$(echo "${1%=*}" | tr . _)
  seconds=${1#*=PT}
  if [ -n "$(mariadb -NBe "SHOW GLOBAL VARIABLES LIKE '$variable'")" ]; then echo "$variable = ${seconds%S}"
  else echo "wsrep_provider_options = '$1'"; fi
}
for option; do
  echo "$now" | grep -qxF "$option" || { [ "$verb" = set ] && mariadb -e "SET GLOBAL $(assignment "$option")"; } || exit 1
done
