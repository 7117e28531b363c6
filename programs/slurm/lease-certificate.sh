# Issues this host's certificate for etcd and the state store from the cluster's CA.
# usage: check|issue DIRECTORY ADDRESS CA-FILE
set -eu
verb=$1 address=$3 authority=$4
cd "$2"
if [ "$verb" = check ]; then
  [ "$(openssl x509 -in "$authority")" = "$(cat ca.crt)" ]
  [ "$(openssl x509 -in host.crt -noout -pubkey)" = "$(openssl pkey -in host.key -pubout)" ]
  exec openssl verify -CAfile ca.crt -verify_ip "$address" host.crt
fi
umask 077
openssl x509 -in "$authority" -out ca.crt
openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out host.key
# etcd's JSON gateway connects to its own listener with this certificate, so it also names the local addresses.
printf 'subjectAltName=IP:%s,IP:127.0.0.1,IP:0.0.0.0\nextendedKeyUsage=serverAuth,clientAuth\n' "$address" >extensions
openssl req -new -key host.key -subj "/CN=$address" -out request
openssl x509 -req -in request -CA "$authority" -CAkey "$authority" -set_serial "0x$(openssl rand -hex 16)" -days 3650 \
  -extfile extensions -out host.crt
rm request extensions
chmod 0644 ca.crt host.crt
chgrp etcd host.key
chmod 0640 host.key
sync ca.crt host.crt host.key .
