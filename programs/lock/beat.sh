# $1: id; stdin: what is being done. Prints held, gone (a reboot, or released by hand) or stolen.
d=/run/hpcha
if grep -q "\"opId\":\"$1\"" "$d/op.json" 2>/dev/null; then cat > "$d/op.beat" && echo held
elif [ -e "$d/op.json" ]; then echo stolen
else echo gone; fi
