# glusterd makes `.glusterfs` when it creates a volume or takes a brick in again; a forced start writes only the volume's id.
pgrep -x glusterd >/dev/null || { echo idle; exit; }
[ -d "$1" ] || { echo absent; exit; }
[ -d "$1/.glusterfs" ] && echo used || echo blank
