# The functions that the load of a chaos campaign and its final reading share.

# Sends one command to the local Redis, and prints the reply. Only the master accepts a write.
ask_redis() {
  printf 'AUTH %s\n%s\n' "$(sed -n 's/^requirepass //p' /etc/redis/redis-6379.conf | tail -n 1)" "$1" |
    timeout -k 1 5 redis-cli --raw | sed 1d
}

# Prints the content of the unsynced file with the key $1. src/lab/chaos/history.ts has its size.
unsynced_content() { yes "$1" | head -c 50000; }

# Prints "file NAME DIGEST" for each unsynced file below the directory $1, and "key KEY" for each intact write.
read_unsynced() {
  cd "$1" && find . -type f | sort | while read -r file; do
    digest=$(cksum <"$file") || digest=unreadable
    echo "file ${file##*/} ${digest%% *}"
    case $file in
      # An append that failed on a full volume may have left the start of its line.
      */log-*) tr -d '\0 ' <"$file" | sed 's/\(.\)chaos-/\1\nchaos-/g' | sed 's/^/key /' && echo ;;
      *) [ "$digest" != "$(unsynced_content "${file##*/}" | cksum)" ] || echo "key ${file##*/}" ;;
    esac
  done
}
