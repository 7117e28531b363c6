#!/bin/sh
# Makes this node's component Primary. With the provider plugin (MariaDB 11) each option is a variable of its own.
# Error 1210 also means that the membership is just changing.
order="wsrep_provider_options='pc.bootstrap=YES'"
[ -z "$(mariadb -NBe "SHOW GLOBAL VARIABLES LIKE 'wsrep_provider_pc_bootstrap'")" ] || order=wsrep_provider_pc_bootstrap=ON
said=$(mariadb -e "SET GLOBAL $order" 2>&1) && exit 0
echo "$said" >&2
# Not again from here: who belongs to the component has to be judged anew.
case $said in *"ERROR 1210"*) echo "its members are just changing: run the same again" >&2 ;; esac
exit 1
