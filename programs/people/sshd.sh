#!/bin/sh
# Makes sshd refuse some users, and accept the keys in KEYS and in the directory. It leaves AuthorizedKeysFile alone,
# so the users' own keys keep working. With nothing to configure, it removes its file.
# usage: check|apply KEYS directory|no-directory 'DENIED-USER...' USER-WITH-KEYS,...
set -eu
mode=$1 keys=$2 source=$3 denied=$4 with_keys=$5
file=/etc/ssh/sshd_config.d/60-hpcha.conf
pending=/run/hpcha-sshd.pending

settings() {
  [ -z "$denied" ] || echo "DenyUsers $denied"
  if [ "$source" = directory ]; then
    printf '%s\n' 'AuthorizedKeysCommand /usr/bin/sss_ssh_authorizedkeys %u' 'AuthorizedKeysCommandUser nobody'
  fi
  if [ -n "$with_keys" ]; then
    printf '%s\n' "Match User $with_keys" "  AuthorizedKeysCommand /bin/grep -F :%u: $keys" '  AuthorizedKeysCommandUser nobody'
  fi
}
content() { echo '# Written by hpcha-tui (phase 0). Changes here are overwritten.' && settings; }
is_current() { if [ -n "$(settings)" ]; then content | cmp -s - "$file"; else [ ! -e "$file" ]; fi; }
has_setting() { /usr/sbin/sshd -T -C "user=$1,host=localhost,addr=127.0.0.1" | grep -qiF "$2"; }
takes_effect() {
  { [ -z "$denied" ] || has_setting "${denied##* }" "denyusers ${denied##* }"; } &&
    { [ -z "$with_keys" ] || has_setting "${with_keys##*,}" "$keys"; }
}

if is_current && [ ! -e "$pending" ]; then exit 0; fi
[ "$mode" = apply ] || exit 1
touch "$pending"
mkdir -p /run/sshd "${file%/*}"
/usr/sbin/sshd -t
if [ -n "$(settings)" ]; then
  content >"$file.new"
  chmod 0644 "$file.new"
  sync "$file.new"
  mv "$file.new" "$file"
else
  rm -f "$file"
fi
# A file that sshd rejects would shut everyone out.
/usr/sbin/sshd -t || { rm -f "$file"; exit 1; }
if ! takes_effect; then
  echo "sshd ignores $file. Begin sshd_config with: Include ${file%/*}/*.conf" >&2
  exit 1
fi
systemctl try-reload-or-restart ssh.service
rm "$pending"
