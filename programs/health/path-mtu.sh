# A function for the user checks and the node health checks. It sets mtu to the MTU of the route to that address.
# usage: drops_large_packets ADDRESS
# shellcheck shell=bash
drops_large_packets() {
    local device
    device=$(ip -o route get "$1" | sed -n 's/.* dev \([^ ]*\).*/\1/p')
    [ "$device" != lo ] && read -r mtu <"/sys/class/net/$device/mtu" || return 1
    responds() { ping -nq -c 1 -W 1 "$@" >/dev/null 2>&1; }
    # Small packets must pass in between and afterwards, so that an outage of the link is not mistaken for this.
    ! responds -M 'do' -s $((mtu - 28)) "$1" && responds "$1" && ! responds -M 'do' -s $((mtu - 28)) "$1" && responds "$1"
}
