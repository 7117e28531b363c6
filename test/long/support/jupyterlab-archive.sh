#!/bin/sh
# Packs conda-forge's JupyterLab 4 as an archive that is unpacked in /opt. An existing archive is kept.
# usage: ARCHIVE
set -eu
[ ! -e "$1" ] || exit 0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
micromamba create -qy -p "$work/jupyterlab" --relocate-prefix /opt/jupyterlab -c conda-forge jupyterlab=4 >/dev/null
mkdir -p "$(dirname "$1")"
tar -cf "$1.part" -C "$work" --exclude=jupyterlab/include --exclude='*.js.map' jupyterlab
mv "$1.part" "$1"
