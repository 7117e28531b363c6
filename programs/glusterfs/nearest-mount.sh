# Where the path, or the nearest folder above it that is there, is mounted.
p=$1
while [ ! -e "$p" ] && [ "$p" != / ]; do p=$(dirname "$p"); done
stat -c %m "$p"
