#!/bin/sh
# `npm run lab [-- NAME]`: builds the program, deploys a lab and opens the console. Finished steps are skipped.
set -eu
cd "$(dirname "$0")/.."
name=${1:-lab}

sh scripts/prepare.sh
PATH=$PWD/node_modules/.bin:$PATH
export PATH
program=dist/package/hpcha-tui
if [ ! -f $program ] || [ -n "$(find src web templates programs scripts package-lock.json -newer $program -print -quit)" ]; then
  echo "==> build" >&2
  node scripts/build.ts >&2
  # Build the single executable now, with visible progress, instead of during the deployment.
  node scripts/package.ts >&2
fi

echo "==> lab: three controllers and a compute node" >&2
bin/hpcha-tui lab up --install-host-packages --controllers 3 --compute 1 --name "$name"
config=$(bin/hpcha-tui lab config --name "$name")

# After a boot, setup is refused until Galera has recovered. If it does not recover, setup says why.
wait_for_galera() {
  echo "==> wait up to three minutes for the database" >&2
  deadline=$(($(date +%s) + 180))
  until bin/hpcha-tui status --service mariadb --config "$config" >/dev/null || [ "$(date +%s)" -ge "$deadline" ]; do
    sleep 3
  done
}

wanted=$(stat -c %Y $program; cksum <"$config")
if [ "$(cat "$config.deployed" 2>/dev/null)" != "$wanted" ] || ! bin/hpcha-tui status --config "$config" >/dev/null; then
  [ ! -f "$config.deployed" ] || wait_for_galera
  echo "==> deploy" >&2
  bin/hpcha-tui setup --config "$config" --yes
  echo "$wanted" >"$config.deployed"
fi

cat >&2 <<END

The lab is deployed.
  monitor it: bin/hpcha-tui --config $config
  operate it: bin/hpcha-tui --config $config --operate
  break it:   bin/hpcha-tui lab poweroff server3 --name $name   (and: lab poweron server3 --name $name)
  take down:  bin/hpcha-tui lab down --wipe --name $name

END
if [ -t 0 ] && [ -t 1 ]; then
  exec bin/hpcha-tui --config "$config"
fi
exec bin/hpcha-tui status --config "$config"
