#!/bin/sh
# Whether the slurmctld of this machine hears: its port 6817 is open and, where it can be asked alone, it answers.
# usage: SCONTROL PING-CONF
grep -qs ':1AA1 0*:0000 0A ' /proc/net/tcp /proc/net/tcp6 || exit 1
[ ! -f "$2" ] || SLURM_CONF=$2 timeout 5 "$1" ping
