# Changes a password in two steps: `accept` adds the new one to the old one, and `retire` removes the old one.
# It changes every entry of the users that shares a password with USER@localhost. Root does so on an adopted cluster.
# usage: check|apply accept|retire HASH-FILE USER [OTHER-USER]
set -eu
verb=$1 change=$2 user=$4 other=${5:-$4}
new=$(cat "$3")
hashes_in() { grep -oE '\*[0-9A-F]{40}' | sort -u; }
query() { printf '%s\n' "$1" | mariadb --batch --raw --skip-column-names; }

# USER@localhost comes last, because a repeated run finds the other entries by its passwords.
entries=$(query "SELECT CONCAT(QUOTE(User), '@', QUOTE(Host)), JSON_COMPACT(Priv) FROM mysql.global_priv
  WHERE User IN ('$user', '$other') ORDER BY User = '$user' AND Host = 'localhost'")
last=$(printf '%s\n' "$entries" | tail -n 1)
case $last in
"'$user'@'localhost'"*) shared=$(printf '%s\n' "$last" | hashes_in) ;;
*) shared= ;;
esac
if [ -z "$shared" ]; then
  echo "The account $user@localhost does not exist or has no password. Run hpcha-tui setup first." >&2
  exit 2
fi

printf '%s\n' "$entries" | while IFS="$(printf '\t')" read -r account settings; do
  present=$(printf '%s\n' "$settings" | hashes_in)
  [ -n "$(printf '%s\n' "$present" "$shared" | sort | uniq -d)" ] || continue
  wanted=$new
  if [ "$change" = accept ]; then wanted=$(printf '%s\n' "$present" "$new" | sort -u); fi
  [ "$present" != "$wanted" ] || continue
  [ "$verb" = apply ] || exit 1
  methods=$(printf '%s\n' "$wanted" | sed "s/.*/mysql_native_password USING '&'/" | paste -sd , | sed 's/,/ OR /g')
  case $settings in *unix_socket*) methods="unix_socket OR $methods" ;; esac
  # The client quotes a statement that fails, and the run log must not get the old hash.
  if ! said=$(query "ALTER USER $account IDENTIFIED VIA $methods" 2>&1); then
    printf '%s: %s\n' "$account" "$said" | sed -E 's/\*[0-9A-F]+/.../g' >&2
    exit 1
  fi
done
