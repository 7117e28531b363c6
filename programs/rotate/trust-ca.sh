# Adds a CA's certificate to a file of trusted certificates.
# usage: check|apply CA-FILE TRUSTED-FILE
set -eu
verb=$1 authority=$2 trusted=$3

if [ "$verb" = check ]; then exec openssl verify -CAfile "$trusted" "$authority"; fi
cp -p "$trusted" "$trusted.new"
openssl x509 -in "$authority" >>"$trusted.new"
sync "$trusted.new"
mv "$trusted.new" "$trusted"
sync "${trusted%/*}"
