# Runs a command and creates the marker $1 if it succeeds, so that a repeated adoption resumes where it stopped.
mark=$1; shift; "$@" && touch "$mark"
