# Archives the host's configuration in the directory $1. Further arguments are the paths to include. An existing archive
# is never replaced.
set -e
folder=$1; shift
install -d -m 0700 "$folder"
if [ ! -e "$folder/before.tar" ]; then
  tar -cPf "$folder/before.part" --ignore-failed-read --warning=no-failed-read "$@"
  mv "$folder/before.part" "$folder/before.tar"
fi
