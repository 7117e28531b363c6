# Records whether the brick may have lost data, and has it marked before glusterd starts if so
# (docs/development/volume.md#a-power-failure).
# usage: VERB BRICK_PATH FLUSHED_FILE UNSETTLED_FILE HELD_FILE [COMMAND...]
#   open   Runs before glusterd. After an unclean boot it creates the file that keeps glusterd from starting.
#   mark   Runs COMMAND, and then starts glusterd. glusterd is not simply ordered after this, because it comes before
#          network-online.target, and every other service would wait too.
#   flush  Writes the brick's data to the disk, and records the time.
#   close  Runs after glusterd has stopped.
set -eu
verb=$1 brick=$2 flushed=$3 unsettled=$4 held=$5
shift 5
opened=${held%/*}/gluster-gate-opened

brick_runs() { pgrep -x glusterfsd >/dev/null; }

case $verb in
  open)
    [ ! -e "$opened" ] || exit 0
    mkdir -p "${held%/*}" "${flushed%/*}"
    # After two failures in a row, the earlier time still applies.
    if [ -e "$flushed" ] && [ ! -e "$unsettled" ]; then
      touch -r "$flushed" "$unsettled.new"
      mv "$unsettled.new" "$unsettled"
    fi
    touch "$flushed"
    sync -f "$flushed"
    if [ -e "$unsettled" ] && ! brick_runs; then touch "$held"; fi
    touch "$opened"
    ;;
  mark)
    "$@" || echo "The brick could not be marked. It starts now and is compared afterwards." >&2
    rm "$held"
    systemctl start --no-block glusterd.service
    ;;
  flush)
    [ -e "$opened" ] && [ -d "$brick" ] || exit 0
    touch "$flushed.new"
    sync -f "$brick"
    mv "$flushed.new" "$flushed"
    ;;
  close)
    # At shutdown, the brick has been sent SIGTERM and may still be exiting.
    for _ in 1 2 3 4 5 6 7 8 9 10; do brick_runs || break; sleep 0.3; done
    ! brick_runs || exit 0
    [ ! -d "$brick" ] || sync -f "$brick"
    rm -f "$flushed" "$opened"
    ;;
esac
