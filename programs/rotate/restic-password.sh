# Replaces the key of the restic repository that the current password opens by one for the password in STAGED.
# usage: check|apply ARCHIVE_PROGRAM STAGED CURRENT
set -eu
archive=$2 staged=$3 current=$4
opens() { "$archive" restic --no-lock --password-file "$1" cat config >/dev/null; }
if opens "$staged" 2>/dev/null; then exit 0; fi
[ "$1" = apply ] || exit 1
# setup may already have written a password that the repository does not know.
if [ -f "$current.good" ] && ! opens "$current" 2>/dev/null; then current=$current.good; fi
# A snapshot on this controller holds this lock, and restic's own lock keeps out those on the others.
flock /run/hpcha-archive.lock "$archive" restic --password-file "$current" key passwd --new-password-file "$staged"
