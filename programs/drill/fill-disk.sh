# Fills the file system of $directory with $file, but for $leaveMb MiB.
set -e
free=$(df --output=avail -B1M "$directory" | tail -n 1 | tr -d ' ')
[ "$free" -gt "$leaveMb" ]
echo injecting
fallocate -l "$((free - leaveMb))M" "$file"
