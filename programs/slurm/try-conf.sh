#!/bin/sh
# Lets this machine's own Slurm read the slurm.conf on stdin: a key that it does not know would end every daemon.
# usage: SCONTROL
conf=$(mktemp) || exit
trap 'rm -f "$conf"' EXIT
cat >"$conf"
said=$(SLURM_CONF=$conf timeout 20 "$1" show hostnames none 2>&1) && case $said in *"Pars"*"error"*) ;; *) exit 0 ;; esac
echo "$("$1" --version) does not take this slurm.conf; none of its files was changed:"
printf '%s\n' "$said" | sed "s|$conf|slurm.conf|g"
exit 1
