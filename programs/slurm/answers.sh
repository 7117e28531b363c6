#!/bin/sh
# Succeeds if this host's slurmctld is responsive: port 6817 is open and, if a configuration for pinging only this
# controller exists, the ping succeeds.
# usage: SCONTROL PING-CONF
grep -qs ':1AA1 0*:0000 0A ' /proc/net/tcp /proc/net/tcp6 || exit 1
[ ! -f "$2" ] || SLURM_CONF=$2 timeout 5 "$1" ping
