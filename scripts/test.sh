#!/bin/sh
# `npm test`: sets up what the tests need and runs all of them; `npm run test:long` runs what takes longer,
# `npm run test:quick` what the working tree's change can reach.
set -eu
cd "$(dirname "$0")/.."

sh scripts/prepare.sh
PATH=$PWD/node_modules/.bin:$PATH
export PATH
# tsc and esbuild are written in Go: with memory to spare they collect garbage less often, and take a third less time.
export GOGC=800

if [ "${1:-}" = quick ]; then exec node scripts/test-quick.ts; fi
exec node scripts/test.ts "$@"
