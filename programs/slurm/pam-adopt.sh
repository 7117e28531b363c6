# Adds pam_slurm_adopt to sshd's PAM configuration, or removes it (docs/configure/login.md#ssh-to-compute-nodes).
# usage: check|apply on USER:USER... sudoers|no-sudoers GROUP...
#        check|apply off
set -eu
mode=$1 wanted=$2
shift 2
file=/etc/pam.d/sshd
begin='# BEGIN hpcha pam_slurm_adopt'
end='# END hpcha pam_slurm_adopt'
# The block records this, so that a mask of the site's own is not removed later.
masked_by_us='# hpcha-tui has masked systemd-logind, which would move the session out of the job.'
fail() { echo "$*" >&2; exit 1; }

is_masked() { [ "$(readlink /etc/systemd/system/systemd-logind.service)" = /dev/null ]; }

# Prints a module with its arguments for each kind of user who needs no job.
exemptions() {
  echo "pam_succeed_if.so quiet user in $1"
  sudoers=$2
  shift 2
  for group; do echo "pam_succeed_if.so quiet user ingroup $group"; done
  # sudo exits with 0 if the user may start a shell as root.
  [ "$sudoers" != sudoers ] || echo 'pam_exec.so quiet /bin/sh -c [exec /usr/bin/sudo -n -l -U "$PAM_USER" /bin/sh]'
}

# An exempt user jumps over the rest of the block, and is still subject to the site's own lines.
block() {
  echo "$begin"
  ! $owns_mask || echo "$masked_by_us"
  exemptions "$@" | awk '
    { lines[NR] = $0 }
    END { for (i = 1; i <= NR; i++) print "account [success=" NR - i + 1 " default=ignore] " lines[i] }'
  echo 'account required pam_slurm_adopt.so'
  echo "$end"
}

# The block comes first. A `sufficient` line, such as the one that SSSD adds to common-account, skips all that follow.
content() {
  [ "$wanted" = off ] || block "$@"
  awk -v begin="$begin" -v end="$end" '$0 == begin { skip = 1 } !skip; $0 == end { skip = 0 }' "$file"
}

require_own_access() {
  case :$1: in *:"${SUDO_USER:-root}":*) return ;; esac
  [ "$2" != sudoers ] || ! sudo -n -l -U "$SUDO_USER" /bin/sh >/dev/null || return 0
  shift 2
  for group; do
    case " $(id -Gn "$SUDO_USER") " in *" $group "*) return ;; esac
  done
  fail "$SUDO_USER could no longer log in here. Set ssh.user, or add one of its groups to slurm.pam_adopt_exempt."
}

if [ "$wanted" = off ] && ! grep -qsxF "$begin" "$file"; then exit 0; fi
! grep -qxF "$begin" "$file" || grep -qxF "$end" "$file" || fail "$file has lost the line '$end'. Add it again."
owns_mask=false
if grep -qxF "$masked_by_us" "$file" || ! is_masked; then owns_mask=true; fi
if [ "$wanted" = on ] && is_masked && content "$@" | cmp -s - "$file"; then exit 0; fi
[ "$mode" = apply ] || exit 1

if [ "$wanted" = on ]; then
  require_own_access "$@"
  [ -n "$(find /lib/ /usr/lib/ -maxdepth 3 -path '*/security/pam_slurm_adopt.so')" ] || fail "pam_slurm_adopt.so is not installed."
elif $owns_mask; then
  systemctl unmask --quiet systemd-logind.service
fi
cp --attributes-only --preserve=all "$file" "$file.hpcha-new"
content "$@" >"$file.hpcha-new"
sync "$file.hpcha-new"
mv "$file.hpcha-new" "$file"
[ "$wanted" = off ] || systemctl mask --now --quiet systemd-logind.service
