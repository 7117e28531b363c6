# The self-heal daemon finds a brick that has just been started after seconds, and until then glusterd says that no heal can begin.
i=0
until said=$(gluster --mode=script volume heal "$1" 2>&1); do
  i=$((i+1)); [ $i -lt 15 ] || { echo "$said" >&2; exit 1; }; sleep 2
done
echo "$said"
