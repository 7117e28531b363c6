#!/bin/sh
# Installs slapd and its PAM and NSS modules from the packages in the current directory. slapd listens on loopback only.
set -eu
debconf-set-selections <<END
slapd slapd/domain string lab.test
slapd slapd/password1 password manager
slapd slapd/password2 password manager
nslcd nslcd/ldap-uris string ldap://127.0.0.1/
nslcd nslcd/ldap-base string dc=lab,dc=test
libnss-ldapd libnss-ldapd/nsswitch multiselect passwd, group, shadow
END
printf 'SLAPD_USER=openldap\nSLAPD_GROUP=openldap\nSLAPD_SERVICES=ldap://127.0.0.1/\n' >/etc/default/slapd
DEBIAN_FRONTEND=noninteractive apt-get -qqy -o Dpkg::Options::=--force-confold --no-install-recommends install ./*.deb
service slapd restart
ldapadd -x -H ldap://127.0.0.1/ -D cn=admin,dc=lab,dc=test -w manager <<END
dn: uid=kim,dc=lab,dc=test
objectClass: account
objectClass: posixAccount
cn: Kim
uid: kim
uidNumber: 2001
gidNumber: 2001
homeDirectory: /mnt/glusterfs/home/kim
loginShell: /bin/bash
userPassword: only the directory knows

dn: cn=kim,dc=lab,dc=test
objectClass: posixGroup
cn: kim
gidNumber: 2001

dn: cn=hpc,dc=lab,dc=test
objectClass: posixGroup
cn: hpc
gidNumber: 3000
memberUid: kim
END
service nslcd restart
