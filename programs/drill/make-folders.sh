# Makes the folders $2… below $1.
set -e; base=$1; shift; for name; do mkdir -p "$base/$name"; done
