#!/bin/sh
# Makes this host the domain controller of lab.test, and prints the certificate of its CA. Only LDAP is served.
set -eu
host=$(hostname)
tls=/var/lib/samba/private/tls
{
  printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
  chmod +x /usr/sbin/policy-rc.d
  DEBIAN_FRONTEND=noninteractive apt-get -qqy --no-install-recommends install samba-ad-dc samba-ad-provision openssl
  rm -f /usr/sbin/policy-rc.d /etc/samba/smb.conf
  systemctl disable --quiet smbd nmbd winbind
  samba-tool domain provision --realm=LAB.TEST --domain=LAB --dns-backend=NONE --adminpass='The-Administrator-1' \
    --option='server services = ldap' --option='vfs objects = dfs_samba4 acl_xattr xattr_tdb' \
    --option="tls keyfile = $tls/lab.key" --option="tls certfile = $tls/lab.pem" --option='tls cafile = '
  mkdir -p $tls
  openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=lab-ca -keyout $tls/lab-ca.key -out $tls/lab-ca.pem
  openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj "/CN=$host" -CA $tls/lab-ca.pem -CAkey $tls/lab-ca.key \
    -addext "subjectAltName=DNS:$host" -addext basicConstraints=CA:FALSE -keyout $tls/lab.key -out $tls/lab.pem
  samba-tool user create reader 'Reads-Only-1;#x'
  for name in Park choi; do samba-tool user create $name 'Only-The-Domain-Knows-1'; done
  samba-tool group add 'HPC Users'
  samba-tool group addmembers 'HPC Users' Park
  systemctl unmask samba-ad-dc
  systemctl start samba-ad-dc
} >&2
cat $tls/lab-ca.pem
