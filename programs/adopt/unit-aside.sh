# Lets the package's unit stand instead of the whole unit $1 in /etc, which no mask in /run can hide. The daemon runs on.
mv "/etc/systemd/system/$1" "/etc/systemd/system/$1.replaced" && systemctl daemon-reload && systemctl reenable "$1"
