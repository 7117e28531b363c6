#!/bin/sh
# Fails if ssh does not accept the host key of the SFTP server. Other errors are left to restic, because the deployment
# may still fix them: it writes /etc/hosts, for example.
# usage: DESTINATION
said=$(timeout 20 ssh -o BatchMode=yes -o ConnectTimeout=10 -o ControlPath=none -s -- "$1" sftp 2>&1 </dev/null >/dev/null)
case $said in
  *'Host key verification failed'*)
    echo "The host key of $1 is unknown or has changed. Add it to /root/.ssh/known_hosts on every controller: run ssh $1 there as root, and compare the fingerprint." >&2
    exit 1
    ;;
esac
