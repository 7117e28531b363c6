# Copies Slurm's state from $1 to $2, whole or not at all. Fails where $2 holds anything; $1 stays as it is.
set -e
test -e "$1/job_state"
mkdir -p "$(dirname "$2")"
rm -rf "$2.part"
cp -a "$1/." "$2.part"
sync -f "$2.part"
mv -T "$2.part" "$2"
