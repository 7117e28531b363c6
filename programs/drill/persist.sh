# Retries the script $1 until it succeeds or is removed, for at most ten minutes.
i=0; until sh "$1"; do i=$((i+1)); if [ ! -e "$1" ] || [ $i -ge 60 ]; then exit 1; fi; sleep 10; done
