# Keeps the machine's settings as they were in folder $1; the first copy is never replaced. Further words: more to keep.
set -e
folder=$1; shift
install -d -m 0700 "$folder"
if [ ! -e "$folder/before.tar" ]; then
  tar -cPf "$folder/before.part" --ignore-failed-read --warning=no-failed-read "$@"
  mv "$folder/before.part" "$folder/before.tar"
fi
