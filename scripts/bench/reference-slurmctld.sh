#!/bin/sh
# Starts a second slurmctld with its state on the local disk, no accounting and room for 200,000 jobs. It runs on a lab
# controller. It has one node that does not exist, so it cannot disturb the real ones.
# usage: PORT
set -e
mkdir -p /var/tmp/reference/state
chown -R slurm /var/tmp/reference
cat >/var/tmp/reference/slurm.conf <<END
ClusterName=reference
SlurmctldHost=$(hostname)
SlurmctldPort=$1
SlurmUser=slurm
StateSaveLocation=/var/tmp/reference/state
SlurmctldPidFile=/var/tmp/reference/pid
SlurmctldLogFile=/var/tmp/reference/log
SlurmctldDebug=error
SelectType=select/cons_tres
MaxJobCount=200000
NodeName=absent NodeAddr=127.0.0.1 Port=1 CPUs=64 RealMemory=1000
PartitionName=normal Nodes=absent Default=YES
END
systemd-run --unit reference-slurmctld -E SLURM_CONF=/var/tmp/reference/slurm.conf /usr/sbin/slurmctld -D
timeout 60 sh -c 'until SLURM_CONF=/var/tmp/reference/slurm.conf scontrol ping >/dev/null; do sleep 1; done'
