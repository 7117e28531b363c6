# Starts the script on stdin as a transient unit. With `--collect`, systemd unloads the unit even if it fails, so its
# output and exit code are kept in two files. The exit code is renamed into place, so it is never read half written.
set -e
mkdir -p -m 0700 "$1"
cat > "$1/$2.sh"
: > "$1/$2.out"
systemd-run --quiet --collect --unit "hpcha-job-$2" \
  --property="StandardOutput=file:$1/$2.out" --property="StandardError=file:$1/$2.out" \
  sh -c 'sh "$1/$2.sh"; echo $? > "$1/$2.new"; mv "$1/$2.new" "$1/$2.rc"' hpcha-job "$1" "$2"
