# Succeeds if this host's etcd member is part of a majority.
# usage: CERTIFICATE-DIRECTORY ADDRESS:PORT
ETCDCTL_API=3 exec etcdctl --endpoints "https://$2" --cacert "$1/ca.crt" --cert "$1/host.crt" --key "$1/host.key" \
  endpoint health
