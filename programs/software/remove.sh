# Removes what the programs in this directory have added to a host. Packages and the module tree are kept.
# usage: check|apply [modules] [slurm-commands] [local-source]
set -eu
mode=$1
shift
needed() { [ "$mode" = apply ] || exit 1; }
delete() {
  for path; do
    if [ -e "$path" ] || [ -L "$path" ]; then needed && rm -rf --one-file-system "$path"; fi
  done
}

for addition; do
  case $addition in
  modules)
    line='hpcha-modules\.sh # hpcha-tui$'
    if grep -qs "$line" /etc/bash.bashrc; then needed && sed -i --follow-symlinks "/$line/d" /etc/bash.bashrc; fi
    delete /etc/profile.d/hpcha-modules.sh
    ;;
  slurm-commands)
    ours=/usr/local/lib/hpcha/slurm-bin
    [ -L "$ours" ] || continue
    needed
    find /usr/local/bin/ -maxdepth 1 -lname "$ours/*" -delete
    delete "$ours"
    ;;
  local-source) delete /etc/apt/sources.list.d/hpcha-local.list /var/lib/hpcha-packages ;;
  esac
done
