# The functions of repair.sh that deal with GFID handles (docs/volume-repair.md#missing-handles). A brick reaches each
# file through its handle, the hard link .glusterfs/AA/BB/GFID. It needs bash.
# shellcheck shell=bash
local_handle() { printf %s "$own_brick/.glusterfs/${1:0:2}/${1:2:2}/$1"; }

# Prints the path, from the volume's root, of the file with the GFID $1. Prints nothing if the local brick lacks it.
path_of_gfid() {
  local file attribute link directory
  file=$(local_handle "$1")
  # A file records PARENT_GFID/NAME for each of its names. The handle of a directory is a symbolic link to it.
  attribute=$(getfattr -h -m '^trusted\.gfid2path\.' -- "$file" 2>/dev/null | grep -m 1 '^trusted\.') || return 0
  IFS= read -rd '' link < <(getfattr -h --absolute-names --only-values -n "$attribute" -- "$file")
  IFS= read -rd '' directory < <(realpath -qze --relative-to="$own_brick" -- "$(local_handle "${link%%/*}")") || return 0
  if [ "$directory" = . ]; then printf '/%s\0' "${link#*/}"; else printf '/%s/%s\0' "$directory" "${link#*/}"; fi
}

# A brick that lacks the GFID handle of an entry does not know that the entry is pending. So the entries listed in the
# file $1 are written to the volume, where restore-handles.sh on each controller reads them.
publish_unhealed() {
  local entry
  $has_all_bricks && [ -s "$1" ] || return 0
  while IFS= read -r entry; do
    if [[ $entry =~ ^\<gfid:([0-9a-f-]{36})\>$ ]]; then path_of_gfid "${BASH_REMATCH[1]}"; else printf '%s\0' "$entry"; fi
  done <"$1" >"$work/unhealed"
  timeout -k 1 20 dd status=none if="$work/unhealed" of="$mount/.hpcha/unhealed.$host"
}

# Succeeds only if every brick answers that it lacks the GFID $1, or that it has no name for it. A view does not count
# the handle as a link.
has_no_name_on_any_brick() {
  local index links
  for index in "${!bricks[@]}"; do
    links=$(timeout -k 1 20 stat -c %h -- "$work/view$index/.gfid/$1" 2>&1)
    [[ $links == 0 || $links == *': No such file or directory' ]] || return 1
  done
}

remove_nameless_handle() {
  local gfid=$1 handle path place
  handle=$(local_handle "$gfid")
  IFS= read -rd '' path < <(path_of_gfid "$gfid") || path=/$gfid
  # An arbiter stores no content.
  if [ "$arbiter" = -1 ] || [ "${bricks[arbiter]%%:/*}" != "$host" ]; then
    place=$kept/$host-$gfid-$(stat -c %.9Y -- "$handle" | tr -d .)
    keep_version "$handle" "$place" "$path" ||
      { say "left the GFID handle $gfid alone: it could not be copied to $kept" && return; }
    say "kept the version of $host as $place$path"
  fi
  # The copy takes time, and a heal may have given the file a name meanwhile.
  [ "$(stat -c %h -- "$handle")" = 1 ] && rm -- "$handle" || return
  say "removed the GFID handle $gfid, for which no brick has a name"
  changed=true
}

# Prints the GFIDs of the local brick's pending files that have no name. `heal info` cannot tell, because it may print
# the name that a file had. An entry of the index need not have a handle, so find's errors are expected.
list_nameless_handles() {
  find "$own_brick"/.glusterfs/indices/{xattrop,dirty} -type f -printf '%f\n' 2>/dev/null | sort -u |
    sed -nE 's|^([0-9a-f]{2})([0-9a-f]{2})[0-9a-f-]{32}$|\1/\2/&|p' |
    (cd -- "$own_brick/.glusterfs" && xargs -r sh -c 'find "$@" -maxdepth 0 -type f -links 1 -printf "%f\n"' sh) 2>/dev/null
}

# A power failure can leave the handle of a deleted or replaced file on a brick. If that file was pending, it stays
# pending forever, because the other bricks have nothing to heal.
remove_nameless_handles() {
  local gfid
  $has_all_bricks && $is_single_set || return 0
  while IFS= read -r gfid <&3; do
    open_views
    if has_no_name_on_any_brick "$gfid"; then remove_nameless_handle "$gfid"; fi
  done 3< <(list_nameless_handles | shuf -n 100)
}
