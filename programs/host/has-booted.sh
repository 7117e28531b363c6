#!/bin/sh
# Succeeds once systemd has finished booting. MariaDB can keep it waiting for other controllers without a time limit, so
# two minutes after the start of systemd also count.
state=$(systemctl is-system-running)
echo "systemd: $state"
case $state in
  running | degraded) ;;
  *) [ "$(ps -o etimes= -p 1)" -gt 120 ] ;;
esac
