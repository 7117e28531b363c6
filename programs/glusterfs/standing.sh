# Prints the state of a brick directory: idle (glusterd is not running), absent, used or blank. glusterd creates
# .glusterfs when it creates a volume or commits a reset-brick. A forced start writes only the volume ID.
# usage: BRICK_PATH
pgrep -x glusterd >/dev/null || { echo idle; exit; }
[ -d "$1" ] || { echo absent; exit; }
[ -d "$1/.glusterfs" ] && echo used || echo blank
