# Creates $file so that only $leaveMb MiB remain free on the file system of $directory.
set -e
free=$(df --output=avail -B1M "$directory" | tail -n 1 | tr -d ' ')
[ "$free" -gt "$leaveMb" ]
echo injecting
fallocate -l "$((free - leaveMb))M" "$file"
