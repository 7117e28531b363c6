# Unpacks an uploaded executable, verifies its digest and renames it into place.
# usage: GZIP-FILE DESTINATION SHA256
set -e
umask 077
gzip -dc "$1" > "$2.new"
rm -f "$1"
echo "$3  $2.new" | sha256sum --quiet -c -
chown root:root "$2.new"
chmod 0755 "$2.new"
sync "$2.new"
mv "$2.new" "$2"
sync "${2%/*}/"
