# Fails if an option file that MariaDB reads after FILE sets provider options without TLS. They would replace ours.
# usage: FILE
set -eu
setting='^[[:space:]]*(loose[-_])?wsrep[-_]provider[-_]options'
printf '%s\n' "$1" "${1%/*}"/*.cnf | LC_ALL=C sort -u | awk -v own="$1" 'isLater; $0 == own {isLater = 1}' |
  while IFS= read -r file; do
    grep -sE "$setting" "$file" | grep -qv socket.ssl_key || continue
    echo "$file sets wsrep_provider_options, which would turn Galera's TLS off. Remove that line, and run the command again." >&2
    exit 1
  done
