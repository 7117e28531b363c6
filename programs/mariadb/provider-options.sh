# Sets options of Galera on a running server.
# usage: check|set NAME=VALUE...
set -eu
verb=$1
shift
now=$(mariadb -NBe 'SELECT @@wsrep_provider_options' | tr -d ' ' | tr ';' '\n')
for option; do
  echo "$now" | grep -qxF "$option" || { [ "$verb" = set ] && mariadb -e "SET GLOBAL wsrep_provider_options = '$option'"; } || exit 1
done
