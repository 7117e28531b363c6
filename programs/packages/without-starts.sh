# Runs install.sh so that no package starts or enables a service (see src/engine/runner/operations/install-script.ts).
set -eu
mkdir -p /run/hpcha
policy=/run/hpcha/policy-rc.d
printf '#!/bin/sh\n%s\nexit 101\n' '@policyMark@' > "$policy"
chmod 0755 "$policy"
units=/run/hpcha/install-units
rm -rf "$units"
cp -a /etc/systemd/system "$units"
ours=no
if [ ! -e /usr/sbin/policy-rc.d ]; then : > /usr/sbin/policy-rc.d; fi
if [ ! -s /usr/sbin/policy-rc.d ]; then ours=yes; fi
set +e
# An upgrade of munge deletes the running daemon's socket. Slurm would set the node DOWN and end its jobs before a long
# installation finishes, so munged is restarted right away.
munge_socket=/run/munge/munge.socket.2
restore_munge_socket() {
  [ -S $munge_socket ] || { systemctl reset-failed munge.service; systemctl restart munge.service; }
}
if [ -S $munge_socket ] && systemctl is-active --quiet munge.service; then
  while [ -e "$policy" ]; do sleep 0.5; restore_munge_socket; done &
fi
# systemctl would otherwise ask systemd to enable a unit, and systemd is outside the namespace.
export SYSTEMCTL_INSTALL_CLIENT_SIDE=1
# Servers mount /run with noexec, and a bind mount inherits that. Packages ignore a policy that cannot be executed.
unshare --mount --propagation slave sh -c '
  mount --bind /run/hpcha/policy-rc.d /usr/sbin/policy-rc.d && mount -o remount,bind,exec /usr/sbin/policy-rc.d &&
    mount --bind /run/hpcha/install-units /etc/systemd/system || exit
  /usr/sbin/policy-rc.d
  [ $? -eq 101 ] || { echo "policy-rc.d cannot be executed, so packages would start their services" >&2; exit 1; }
  . /run/hpcha/install.sh' hpcha-install @names@
code=$?
if [ "$ours" = yes ] && [ ! -s /usr/sbin/policy-rc.d ]; then rm -f /usr/sbin/policy-rc.d; fi
(cd "$units" && find . -regextype posix-extended \( -type f -o -type l ! -regex '.*/@notEnabled@\.service' \) -exec cp -an --parents -t /etc/systemd/system {} +)
rm -rf "$units" "$policy" /run/hpcha/install.sh
wait
systemctl daemon-reload
# dpkg syncs what it unpacks, but not what maintainer scripts write. After a power failure those files would be empty
# in a package that counts as installed.
sync -f /etc /usr /var/lib || code=1
exit $code

