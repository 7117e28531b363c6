#!/bin/sh
# Installs the C compilers and the npm packages of the lock file. Prints nothing if they are up to date.
set -eu
cd "$(dirname "$0")/.."

# The build compiles native/slurmctld-hook.c. Only a release needs the compiler for the other architecture.
case $(uname -m) in
  aarch64) cross=x86_64-linux-gnu-gcc packages='gcc-x86-64-linux-gnu libc6-dev-amd64-cross' ;;
  *) cross=aarch64-linux-gnu-gcc packages='gcc-aarch64-linux-gnu libc6-dev-arm64-cross' ;;
esac
has_compiler() { command -v gcc >/dev/null 2>&1 && [ -f /usr/include/dlfcn.h ]; }
if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1 && ! { has_compiler && command -v "$cross" >/dev/null 2>&1; }; then
  echo "==> C compilers" >&2
  apt-get update -qq >&2
  # shellcheck disable=SC2086
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends gcc libc6-dev $packages >&2
fi
if ! has_compiler; then
  echo "error: the C compiler is not installed" >&2
  echo "  do: apt-get install gcc libc6-dev" >&2
  exit 69
fi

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
