# Keeps an upgrade from replacing an NVIDIA driver that is in use. New libraries do not work with the loaded kernel
# module, so every new GPU job would fail until a reboot. The kernel is held too, because prebuilt modules match only
# one kernel. Holds that the site has placed are kept.
# usage: hold|release
set -eu
export LC_ALL=C.UTF-8
held=/var/lib/hpcha/held-gpu-packages
driver='^(lib)?(nvidia|cuda[0-9]*$|cuda-drivers|xnvctrl|nvcuvid|nvoptix)|-nvidia'
if [ "$1" = release ]; then
  [ -e $held ] || exit 0
  xargs -r apt-mark unhold <$held >/dev/null
  rm $held
  echo 'The NVIDIA driver was not upgraded. Drain this node, run apt-get dist-upgrade on it, and reboot it.'
  exit 0
fi
[ -e /dev/nvidiactl ] || exit 0
changes=$(apt-get --simulate --no-install-recommends dist-upgrade)
echo "$changes" | sed -nE 's/^(Inst|Remv) ([^ :]+).*/\2/p' | grep -qE "$driver" || exit 0
mkdir -p "${held%/*}"
dpkg-query -W -f '${db:Status-Abbrev} ${binary:Package}\n' | sed -n 's/^ii  *//p' | grep -E "$driver|^linux-(image|modules|headers|generic)" >>$held
sync $held
xargs -r apt-mark hold <$held >/dev/null
