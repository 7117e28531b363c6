# Runs a command and, where it ends well, leaves the mark $1: a takeover that is run again goes on where it stopped.
mark=$1; shift; "$@" && touch "$mark"
