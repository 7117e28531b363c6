#!/bin/sh
# `npm test`: installs the dependencies and runs the tests. `npm run test:long` runs the long tests.
# `npm run test:quick` runs the pure tests that the current change affects, and `npm run test:changed` the long ones.
set -eu
cd "$(dirname "$0")/.."

sh scripts/prepare.sh
PATH=$PWD/node_modules/.bin:$PATH
export PATH
# tsc and esbuild are written in Go. Collecting garbage less often saves a third of their time.
export GOGC=800

if [ "${1:-}" = quick ]; then exec node scripts/test-quick.ts; fi
exec node scripts/test.ts "$@"
