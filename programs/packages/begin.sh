# `--collect` lets systemd forget the unit also when it failed; what is left is its output and its exit code in two files.
# The exit code is renamed into place, so that it is there whole or not at all.
set -e
mkdir -p -m 0700 "$1"
cat > "$1/$2.sh"
: > "$1/$2.out"
systemd-run --quiet --collect --unit "hpcha-job-$2" \
  --property="StandardOutput=file:$1/$2.out" --property="StandardError=file:$1/$2.out" \
  sh -c 'sh "$1/$2.sh"; echo $? > "$1/$2.new"; mv "$1/$2.new" "$1/$2.rc"' hpcha-job "$1" "$2"
