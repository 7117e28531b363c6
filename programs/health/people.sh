# Prints how this host sees the users that a line of stdin names, for src/controller/user-checks/real-users/. No password
# hash leaves the host.
# usage: people accounts|logins
# shellcheck shell=bash
people() {
    local names status shell
    read -r -t 5 -n 40000 -a names && [ ${#names[@]} -gt 0 ] || return 64
    timeout -k 1 8 getent passwd -- "${names[@]}" >"$work/passwd"
    status=$?
    [[ $status == [02] ]] || echo timeout
    awk -F: '{ print "account\t" $1 "\t" $3 ":" $4 "\t" $6 "\t" $7 }' "$work/passwd"
    if [ "$1" = logins ]; then
        cut -d: -f7 "$work/passwd" | sort -u | while read -r shell; do
            [ -x "${shell:-/bin/sh}" ] || printf 'no-shell\t%s\n' "$shell"
        done
        # Either the account has reached its last day, or its password was not changed in the time allowed after it expired.
        timeout -k 1 2 getent shadow -- "${names[@]}" | awk -F: -v today=$((EPOCHSECONDS / 86400)) '
            ($8 != "" && $8 >= 0 && $8 <= today) || ($3 > 0 && $5 != "" && $7 != "" && today > $3 + $5 + $7) { print "expired\t" $1 }'
        # Any user can log under the name of sshd, but not with its UID.
        timeout -k 1 3 journalctl --quiet --output=short-unix --no-hostname --since=-15min --lines=2000 \
            _UID=0 SYSLOG_IDENTIFIER=sshd SYSLOG_IDENTIFIER=sshd-session | grep -aE '\]: (Accepted|fatal:|error: PAM|pam_)' |
            cut -c 1-300 | sed 's/^/sshd\t/'
    fi
    echo end
}
