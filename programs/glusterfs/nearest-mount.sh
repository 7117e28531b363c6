# Prints the mount point that contains PATH, or its nearest existing parent directory.
# usage: PATH
p=$1
while [ ! -e "$p" ] && [ "$p" != / ]; do p=$(dirname "$p"); done
stat -c %m "$p"
