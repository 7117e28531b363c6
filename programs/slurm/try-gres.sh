#!/bin/sh
# Validates the gres.conf on stdin with this node's slurmd, which would otherwise exit at its next start. It does so if
# a device file is missing, or if it was built without the library that AutoDetect names.
# usage: SLURMD GRES
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/gres.conf"
printf '%s\n' ClusterName=scratch SlurmctldHost=localhost AuthType=auth/none CredType=cred/none GresTypes=gpu \
  ProctrackType=proctrack/linuxproc "SlurmdSpoolDir=$work" "NodeName=scratch Gres=$2" >"$work/slurm.conf"
said=$(SLURM_CONF=$work/slurm.conf timeout 50 "$1" -G -N scratch 2>&1) && exit 0
# slurmd initializes cgroups before it reads gres.conf. A failure there says nothing about this file.
if ! printf '%s\n' "$said" | grep -q 'fatal:'; then
  printf 'gres.conf could not be validated: %s\n' "$said"
  exit 0
fi
echo "$("$1" -V) rejects this gres.conf, so it was not written:"
printf '%s\n' "$said" | grep -E 'error:|fatal:' | sed "s|$work/||g"
sed -nE 's/^AutoDetect=(nvml|rsmi)$/Install the package slurm-wlm-\1-plugin on this node, or set gpu_devices to device files./p' "$work/gres.conf"
exit 1
