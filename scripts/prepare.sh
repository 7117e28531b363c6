#!/bin/sh
# Installs the npm packages of the lock file. Prints nothing if they are up to date.
set -eu
cd "$(dirname "$0")/.."

if [ ! -f node_modules/.package-lock.json ] || [ package-lock.json -nt node_modules/.package-lock.json ]; then
  if ! command -v npm >/dev/null 2>&1; then
    echo "error: npm is not installed" >&2
    echo "  do: apt-get install npm nodejs (Node 20 or newer)" >&2
    exit 69
  fi
  echo "==> npm packages" >&2
  # The packages include the pinned Node runtime, so an older Node is enough to run npm.
  npm ci --no-audit --no-fund --loglevel=error >&2
  touch node_modules/.package-lock.json
fi
