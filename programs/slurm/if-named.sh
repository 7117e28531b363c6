# On two controllers without a witness, slurmctld runs only on the one that STATE/active-controller names.
# usage: run STATE HOST ROLE-FILE FIRST-HOST OTHER-HOST OTHER-ADDRESS SCONTROL SLURMCTLD [OPTION...]
#        check|name STATE HOST
#
# Invariant: only `name` changes a valid name, and plans run it only when the named controller has stopped slurmctld or
# is powered off. A controller that can write to the state reads the current name: the site's file system has one copy,
# and a volume of two bricks accepts writes only together with its first brick.
set -eu
verb=$1 state=$2 host=$3
file=$state/active-controller

# The site's file server may give root no privileges.
as_slurm() {
  if [ "$(stat -c %u "$state")" = "$(id -u)" ]; then "$@"; else setpriv --reuid slurm --regid slurm --init-groups "$@"; fi
}

# It prints nothing if the file does not exist, and fails if that is not certain.
read_name() {
  if as_slurm head -n 1 "$file" 2>/dev/null; then return; fi
  files=$(as_slurm ls "$state") && ! echo "$files" | grep -qx active-controller
}

# The file is overwritten in place, because GlusterFS can leave a replaced file unreadable after a power failure.
write_name() { echo "$host" | as_slurm dd of="$file" conv=notrunc,fsync status=none; }

case $verb in
  check) [ "$(read_name)" = "$host" ] && exit || exit 1 ;;
  name) write_name && exit || exit 1 ;;
esac
role_file=$4 first=$5 other=$6 other_address=$7 scontrol=$8
shift 8

# Without a valid name, as on a new cluster, the first controller is meant.
is_named() { [ "$name" = "$host" ] || { [ "$name" != "$other" ] && [ "$host" = "$first" ]; }; }

# A slurmctld that an earlier version started does not know the file.
other_runs_slurmctld() { timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/6817"' hpcha-other "$other_address" 2>/dev/null; }

find_role() {
  name=$(read_name) || return 1
  role=standby
  is_named || return 0
  ! other_runs_slurmctld && as_slurm touch "$state" && name=$(read_name) || return 1
  is_named || return 0
  [ "$name" = "$host" ] || write_name || return 1
  role=active
}

published=
publish() {
  [ "$1" != "$published" ] || return 0
  echo "$1" >"$role_file.new"
  mv "$role_file.new" "$role_file"
  echo "role of $host: $1"
  published=$1
}

# A reload or a log rotation concerns only slurmctld.
trap : HUP USR2
publish waiting
while :; do
  find_role || role=waiting
  publish "$role"
  [ "$role" != active ] || break
  sleep 2 || :
done

# On the second controller, slurmctld starts as a backup and would first wait for SlurmctldTimeout.
if [ "$host" != "$first" ]; then
  (for _ in $(seq 60); do sleep 1 && "$scontrol" takeover 1 && break; done >/dev/null 2>&1 &)
fi
exec "$@"
