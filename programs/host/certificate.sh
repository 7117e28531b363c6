# Issues this host's certificate for mutual TLS from one of the cluster's CAs, and makes that the only trusted CA.
# With `keep-trusted`, the list of trusted CAs stays as it is.
# usage: check|issue DIRECTORY ADDRESS KEY-GROUP CA-FILE [keep-trusted]
set -eu
verb=$1 address=$3 group=$4 authority=$5 keeps_trusted=${6:-}
cd "$2"
if [ "$verb" = check ]; then
  [ -n "$keeps_trusted" ] || [ "$(openssl x509 -in "$authority")" = "$(cat ca.crt)" ]
  [ "$(openssl x509 -in host.crt -noout -pubkey)" = "$(openssl pkey -in host.key -pubout)" ]
  [ "$(stat -c %G:%a host.key)" = "$group:640" ]
  exec openssl verify -CAfile "$authority" -verify_ip "$address" host.crt
fi
umask 077
# A running etcd reads its certificate for every connection, so the files are replaced only when they are complete.
if [ -n "$keeps_trusted" ]; then cp ca.crt ca.crt.new; else openssl x509 -in "$authority" -out ca.crt.new; fi
openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out host.key.new
# etcd's JSON gateway connects to its own listener with this certificate, so it also names the local addresses.
printf 'subjectAltName=IP:%s,IP:127.0.0.1,IP:0.0.0.0\nextendedKeyUsage=serverAuth,clientAuth\n' "$address" >extensions
# The state transfer script of MariaDB 10.5 misreads a common name that is the first part of the subject.
openssl req -new -key host.key.new -subj "/O=hpcha-tui/CN=$address" -out request
openssl x509 -req -in request -CA "$authority" -CAkey "$authority" -set_serial "0x$(openssl rand -hex 16)" -days 3650 \
  -extfile extensions -out host.crt.new
rm request extensions
chmod 0644 ca.crt.new host.crt.new
chgrp "$group" host.key.new
chmod 0640 host.key.new
sync ca.crt.new host.crt.new host.key.new
for name in ca.crt host.crt host.key; do mv "$name.new" "$name"; done
sync .
