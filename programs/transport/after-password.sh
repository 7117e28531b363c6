# Runs $2… only if the first line of stdin is $1, so that sudo has taken the password before it.
IFS= read -r line; if [ "$line" != "$1" ]; then echo "@guardArgs@" >&2; exit @notTaken@; fi; shift; exec "$@"
