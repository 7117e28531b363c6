#!/bin/sh
# Validates the slurm.conf on stdin with this host's Slurm. An unknown key would make every daemon exit.
# usage: SCONTROL
conf=$(mktemp) || exit
trap 'rm -f "$conf"' EXIT
cat >"$conf"
said=$(SLURM_CONF=$conf timeout 20 "$1" show hostnames none 2>&1) && case $said in *"Pars"*"error"*) ;; *) exit 0 ;; esac
echo "$("$1" --version) rejects this slurm.conf; no Slurm file was changed:"
printf '%s\n' "$said" | sed "s|$conf|slurm.conf|g"
exit 1
