# Removes the VIP from every interface that has it.
# usage: VIP
ip -o -4 addr show to "$1/32" | while read -r _ dev _ cidr _; do ip addr del "$cidr" dev "$dev"; done
