# Fails if nginx would reject the new site. It tests a copy of the nginx directory, and changes nothing.
# usage: SITE-FILE INCLUDE-FILE SITE-LINES TLS-DIRECTORY LATER-ERRORS [REMOVED-FILE...]
#
# stdin has the SITE-LINES lines of the site, followed by the included file. LATER-ERRORS is a regular expression for
# the errors that earlier phases of the run may still remove.
set -eu
export LC_ALL=C
site=$1 include=$2 site_lines=$3 tls=$4 later_errors=$5
shift 5
etc=${include%/*}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/input"
command -v nginx >/dev/null || { echo "nginx is not installed yet"; exit 0; }
head -n "$site_lines" "$work/input" >"$work/site"
tail -n "+$((site_lines + 1))" "$work/input" >"$work/include"
# A fault in files that this run does not change must not keep the other services from starting.
if cmp -s "$work/site" "$site" && { [ ! -s "$work/include" ] || cmp -s "$work/include" "$include"; }; then exit 0; fi

copy=$work/nginx
mkdir "$copy"
# Links are resolved, so that editing the copy cannot reach their targets. Dangling ones are left out.
(cd "$etc" && find -L . -type f -exec cp --parents -t "$copy" {} +)
for removed; do rm -f "$copy${removed#"$etc"}"; done
mkdir -p "$copy/conf.d"
cp "$work/site" "$copy${site#"$etc"}"
cp "$work/include" "$copy${include#"$etc"}"
find "$copy" -type f -exec sed -i "s|$etc/|$copy/|g" {} +
for name in server internal; do
  [ ! -s "$tls/$name.crt" ] || continue
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=trial \
    -keyout "$work/$name.key" -out "$work/$name.crt" 2>"$work/errors" || { cat "$work/errors" >&2; exit 1; }
  find "$copy" -type f -exec sed -i "s|$tls/$name\.|$work/$name.|g" {} +
done

nginx -t -q -c "$copy/nginx.conf" 2>"$work/errors" && exit 0
if grep -qE "$later_errors" "$work/errors"; then
  echo "nginx needs something that this run may still install, so phase 6 repeats the test"
  exit 0
fi
sed "s|$copy|$etc|g" "$work/errors" >&2
exit 1
