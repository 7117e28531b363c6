#!/bin/bash
# Runs one workload of the volume's bench in a directory, and prints its milliseconds.
# usage: prepare | unpack|list|python|remove|append|write|read DIRECTORY
set -eu
archive=/var/tmp/hpcha-bench-python.tar
library=$(python3 -c 'import os; print(os.path.dirname(os.__file__))')

# The environment is Python's standard library.
if [ "$1" = prepare ]; then
  exec tar -cf "$archive" -C /usr --exclude 'test' --exclude 'config-*' --exclude encodings/'cp*' "${library#/usr/}"
fi

mkdir -p "$2"
cd "$2"
since=$(date +%s%N)
case $1 in
  unpack) tar -xf "$archive" ;;
  list) ls -lR lib >/dev/null ;;
  python) PYTHONHOME=$PWD python3 -B -c 'import argparse, asyncio, email.mime.text, http.client, json, logging, unittest' ;;
  remove) rm -r lib ;;
  append) for step in $(seq 5000); do echo "step $step of the solver has converged"; done >>log ;;
  write) dd if=/dev/zero of=large bs=1M count=100 conv=fsync status=none ;;
  read) dd if=large of=/dev/null bs=1M status=none ;;
esac
echo $((($(date +%s%N) - since) / 1000000))
[ "$1" != read ] || rm large log
