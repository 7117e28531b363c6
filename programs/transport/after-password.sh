# Runs $2… only if the first line of stdin is $1. That proves that sudo has consumed the password line before it.
IFS= read -r line; if [ "$line" != "$1" ]; then echo "@guardArgs@" >&2; exit @notTaken@; fi; shift; exec "$@"
