# Moves the unit file $1 in /etc aside, so that the packaged unit applies. A runtime mask cannot override a unit in
# /etc. The daemon keeps running.
mv "/etc/systemd/system/$1" "/etc/systemd/system/$1.replaced" && systemctl daemon-reload && systemctl reenable "$1"
