# Copies the Slurm state from $1 to $2 atomically. Fails if $2 is not empty. $1 is not changed.
set -e
test -e "$1/job_state"
mkdir -p "$(dirname "$2")"
rm -rf "$2.part"
cp -a "$1/." "$2.part"
sync -f "$2.part"
mv -T "$2.part" "$2"
