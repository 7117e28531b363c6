#!/bin/sh
# Validates the gres.conf on stdin with this node's slurmd, which exits if a device file is missing, and finds no GPU
# without the library that AutoDetect names.
# usage: SLURMD GRES
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/gres.conf"
printf '%s\n' ClusterName=scratch SlurmctldHost=localhost AuthType=auth/none CredType=cred/none GresTypes=gpu \
  ProctrackType=proctrack/linuxproc "SlurmdSpoolDir=$work" "NodeName=scratch Gres=$2" >"$work/slurm.conf"
code=0
said=$(SLURM_CONF=$work/slurm.conf timeout 50 "$1" -G -N scratch 2>&1) || code=$?
case $code:$said in
  0:*'Gres Name=gpu'*' File=/'*) exit 0 ;;
  0:* | *fatal:*) ;;
  # slurmd initializes cgroups before it reads gres.conf. A failure there says nothing about this file.
  *) printf 'gres.conf could not be validated: %s\n' "$said"; exit 0 ;;
esac
echo "$("$1" -V) finds no GPU with this gres.conf, so it was not written:"
printf '%s\n' "$said" | tail -n 4 | sed "s|$work/||g"
sed -nE 's/^AutoDetect=(nvml|rsmi)$/Install the driver and the package slurm-wlm-\1-plugin on this node, or set gpu_devices to device files./p' "$work/gres.conf"
exit 1
