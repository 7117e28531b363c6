# Takes $vip/$prefix off where a killed keepalived has left it.
systemctl is-active --quiet keepalived || for dev in $(ip -o -4 addr show to "$vip"/32 | awk '{print $2}'); do ip addr del "$vip/$prefix" dev "$dev" || true; done
