# Removes the VIP ($vip/$prefix) if a killed keepalived left it on an interface.
systemctl is-active --quiet keepalived || for dev in $(ip -o -4 addr show to "$vip"/32 | awk '{print $2}'); do ip addr del "$vip/$prefix" dev "$dev" || true; done
