# Keeps glusterd able to start after a power failure or a full disk has left files of its store empty.
# usage: save|restore STORE COPY
#   save     Copies the store if it has changed and no file that glusterd needs is empty.
#   restore  Runs before glusterd starts. It touches only empty files.
set -eu
verb=$1 store=$2 copy=$3
cd "$store"

list_empty() {
  find . -type f -empty \( -path ./glusterd.info -o -path ./options -o -path './peers/*' -o -path './vols/*/info' \
    -o -path './vols/*/node_state.info' -o -path './vols/*/snapd.info' -o -path './vols/*/bricks/*' -o -path './vols/*.vol' \) \
    ! -name '*.tmp'
}

if [ "$verb" = save ]; then
  [ -s glusterd.info ] && [ -z "$(list_empty)" ] || exit 0
  [ ! -e "$copy" ] || [ -n "$(find . -type f -newer "$copy" -print -quit)" ] || exit 0
  umask 077
  # glusterd does not sync the volfiles that it generates.
  find . -type f -name '*.vol' -exec sync {} +
  began=$(date +%s)
  tar -cf "$copy.new" --exclude=./hooks --exclude=./groups --exclude='*.tmp' .
  # A file that changed during the copy is newer than this, and is copied next time.
  touch -d "@$began" "$copy.new"
  sync "$copy.new"
  mv "$copy.new" "$copy"
  exit 0
fi

# glusterd reads every file in peers/ as a peer, also the remains of an interrupted write.
[ ! -d peers ] || find peers -type f -empty -name '*.tmp' -delete
empty=$(list_empty)
[ -n "$empty" ] || exit 0
printf '%s\n' "$empty" | while IFS= read -r file; do
  # An older description of the volume has a lower version, so glusterd fetches the current one from its peers.
  if [ -e "$copy" ] && tar -xf "$copy" "$file"; then
    echo "restored the empty file $store/${file#./} from $copy"
  else
    case $file in
      *.vol) ;;
      ./peers/*) rm "$file" && echo "removed the empty file $store/${file#./}; the other peers know that peer" ;;
      *) echo "$store/${file#./} is empty and $copy does not have it" >&2 ;;
    esac
  fi
done
# A volfile from the copy may lack newer options. Generating them again is what the package does at an upgrade.
case $empty in *.vol*) glusterd --xlator-option '*.upgrade=on' --no-daemon ;; esac
sync -f .
