# Encrypts and reads the settings in a dump, which contain the cluster's secrets. The password is in $dump_password.
# It needs bash.
# shellcheck shell=bash
plain_settings=settings.tar.gz
encrypted_settings=settings.tar.gz.enc

# usage: cipher -e|-d PASSWORD-FILE
cipher() { openssl enc "$1" -aes-256-cbc -pbkdf2 -iter 600000 -md sha256 -pass "file:$2"; }

# gzip's checksum detects both a wrong password and a damaged file. usage: opens_with PASSWORD-FILE FILE
opens_with() { [ -s "$1" ] && { cipher -d "$1" <"$2" | gzip -t; } 2>/dev/null; }

has_settings() { [ -e "$1/$encrypted_settings" ] || [ -e "$1/$plain_settings" ]; }

# Prints the settings of the backup in the directory $1 as a tar.gz. It prints nothing unless it can print all of them.
read_settings() {
  local password
  has_settings "$1" || fail "$1 has no settings"
  if [ -e "$1/$plain_settings" ]; then
    cat "$1/$plain_settings"
    return
  fi
  for password in "$dump_password" "$dump_password.used"; do
    opens_with "$password" "$1/$encrypted_settings" || continue
    cipher -d "$password" <"$1/$encrypted_settings"
    return
  done
  fail "$1/$encrypted_settings is damaged, or was encrypted with another password." \
    "Set backup.password to the value that it had at the time of the dump, or that database.password had if it was not set."
}

# Every intermediate state is a valid backup. The encrypted file has no line in SHA256SUMS, so one rename replaces it.
encrypt_settings() {
  local new=$1/.settings.new
  read_settings "$1" | cipher -e "$dump_password" >"$new"
  sync "$new"
  mv "$new" "$1/$encrypted_settings"
  if [ -e "$1/SHA256SUMS" ]; then
    sed "/  ${plain_settings//./\\.}\$/d" "$1/SHA256SUMS" >"$new"
    sync "$new"
    mv "$new" "$1/SHA256SUMS"
  fi
  sync "$1"
  rm -f "$1/$plain_settings"
}

# The administrator keeps only the current password, so the kept dumps must open with it. Those of earlier versions are
# encrypted here too. A dump that the previous password does not open, such as one of another cluster, is left as it is.
encrypt_kept_dumps() {
  local name is_changed=yes
  ! cmp -s "$dump_password" "$dump_password.used" || is_changed=no
  for name in $(backup_names); do
    if gzip -t "$path/$name/$plain_settings" 2>/dev/null ||
      { [ "$is_changed" = yes ] && opens_with "$dump_password.used" "$path/$name/$encrypted_settings"; }; then
      encrypt_settings "$path/$name"
    fi
  done
  cp "$dump_password" "$dump_password.new"
  sync "$dump_password.new"
  mv "$dump_password.new" "$dump_password.used"
}
