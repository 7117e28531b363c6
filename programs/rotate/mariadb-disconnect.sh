# Closes the connections of these users to this server, because it does not record which password they used. Root may
# share a password, so its connections over the network are closed too.
# usage: USER...
set -eu
users=$(printf "'%s'," "$@")
ids=$(mariadb --batch --skip-column-names -e "SELECT ID FROM information_schema.PROCESSLIST
  WHERE USER IN (${users%,}) OR (USER = 'root' AND HOST LIKE '%:%')")
for id in $ids; do
  # Error 1094 means that the connection has closed meanwhile.
  said=$(mariadb -e "KILL CONNECTION $id" 2>&1) || case $said in
  *'ERROR 1094'*) ;;
  *) echo "$said" >&2 && exit 1 ;;
  esac
done
