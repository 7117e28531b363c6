#!/bin/sh
# Makes this node's component Primary. With the provider plugin (MariaDB 11), each option is a separate variable. Error
# 1210 can also mean that the membership is changing at that moment.
order="wsrep_provider_options='pc.bootstrap=YES'"
[ -z "$(mariadb -NBe "SHOW GLOBAL VARIABLES LIKE 'wsrep_provider_pc_bootstrap'")" ] || order=wsrep_provider_pc_bootstrap=ON
said=$(mariadb -e "SET GLOBAL $order" 2>&1) && exit 0
echo "$said" >&2
# Do not retry here: the plan must check the membership of the component again.
case $said in *"ERROR 1210"*) echo "the membership of the component is changing; run the command again" >&2 ;; esac
exit 1
