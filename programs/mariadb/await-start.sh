# Returns when the start of mariadb.service has succeeded or failed, or when its server process is $1 seconds old.
set -u
while state=$(systemctl show --value -p ActiveState mariadb.service) && [ "$state" = activating ]; do
  age=$(ps -C mariadbd,mysqld -o etimes= | sort -n | head -n 1)
  [ "${age:-0}" -lt "$1" ] || break
  sleep 1
done
echo "mariadb.service is $state"
