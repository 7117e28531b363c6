# Functions that the backup script and the snapshot script share.
# It needs bash.
# shellcheck shell=bash
fail() {
  echo "$*" >&2
  exit 1
}

# The executable decides what is kept and what may be restored (src/controller/backup).
decide() { "$program" helper backup "$@"; }

now() { date -u +%Y%m%dT%H%M%SZ; }

# Runs a command and stores its exit code in $status. In a condition, bash would ignore failures inside the command.
attempt() {
  set +e
  (
    set -e
    "$@"
  )
  status=$?
  set -e
}

# Records a result for `status`. usage: record dump|snapshot content|restore EXIT-CODE
record() {
  local result=failed
  [ "$3" != 0 ] || result=ok
  mkdir -p "$index"
  rm -f "$index/.$1.$2".*
  : >"$index/.$1.$2.$result.$(now)"
}

# A verification is due unless one has passed on this host in the last six and a half days.
verification_is_due() { [ -z "$(find "$index" -name ".$1.restore.ok.*" -mmin -9360)" ]; }
