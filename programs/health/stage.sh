# Functions that run the stages of a user check, and print their results for src/controller/user-checks/stages.ts.
# shellcheck shell=sh
mark() { read -r uptime _ </proc/uptime; printf '\n@hpcha %s %s\n' "$uptime" "$*"; }

# A login script may have changed PATH.
# usage: stage NAME COMMAND...
stage() {
  name=$1
  shift
  mark begin "$name"
  /usr/bin/timeout -k 1 "${limit:-10}" "$@" 2>&1 </dev/null
  status=$?
  mark end "$name" $status
  return $status
}

# Starts a login shell, and adopts its settings for Slurm. If it hangs, a second one shows where. A trace can contain
# secrets, so only the position is printed. sed stops reading, because a daemon of a login script may keep the pipe open.
# usage: login_shell BASH-OPTIONS
login_shell() {
  mark begin shell
  output=$({ timeout -k 1 10 bash "$1" 'echo; echo @started; /usr/bin/env' 2>&1 </dev/null; printf '\n@status %s\n' $?; } | sed '/^@status /q')
  status=${output##*@status }
  case $status:$output in
    0:*@started*) ;;
    124:* | 137:*)
      mark progress
      # shellcheck disable=SC2016 # The traced shell expands it.
      { PS4='@at ${BASH_SOURCE}:${LINENO} ' timeout -s KILL 3 bash -x "$1" : 2>&1 </dev/null |
        timeout 4 sed -un 's/^@*at \(\/[^ ]*\) .*/in \1/p' | tail -n 1; } 2>/dev/null
      ;;
    *)
      printf '%s\n' "${output%%@sta[rt][tu]*}" | grep -v 'job control\|terminal process group' | tail -n 3
      echo 'the login shell has exited'
      [ "$status" != 0 ] || status=1
      ;;
  esac
  settings=$(printf '%s\n' "$output" | sed -n '/^@started$/,$p' | grep -E '^(PATH|(SBATCH|SRUN|SLURM)_[A-Z_]+)=' | grep -v '^SLURM_JWT=')
  mark end shell "$status"
  return "$status"
}

# The file keeps its name, because names that change during a partition can get different GFIDs on the bricks. It is
# emptied afterwards, so that the next write needs new space.
# usage: store_file NAME
store_file() {
  # shellcheck disable=SC2016
  stage home sh -c 'ls -d "$HOME/." >/dev/null' && stage write sh -c '
    set -e
    mkdir -p "$HOME/.hpcha"
    [ -w "$HOME" ] || { echo "$HOME: Permission denied"; exit 1; }
    file=$HOME/.hpcha/$0
    data() { yes "$$" | head -c 262144; }
    data | dd of="$file" bs=256k iflag=fullblock conv=fsync status=none
    data | cmp - "$file"
    : >"$file"' "$1"
}
