# Fails unless the sshd on this local port presents the given host key.
# usage: PRIVATE-KEY-FILE PORT
set -eu
key=$(ssh-keygen -y -f "$1" | cut -d' ' -f2)
[ -n "$key" ]
ssh-keyscan -T 8 -t ed25519 -p "$2" 127.0.0.1 | grep -qF "$key" && exit 0
echo "sshd does not present the key $1. See: journalctl -u 'hpcha-vip-ssh@*'" >&2
exit 1
