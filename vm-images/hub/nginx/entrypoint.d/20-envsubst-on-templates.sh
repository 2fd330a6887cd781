#!/bin/sh
# Makes settings of the templates: /etc/nginx/templates/site.conf.template becomes /etc/nginx/conf.d/site.conf, with each ${NAME}
# that is a variable of the environment replaced by its value. nginx's own variables ($host) are none, and stay.
#   NGINX_ENVSUBST_TEMPLATE_DIR, _TEMPLATE_SUFFIX, _OUTPUT_DIR     other places
#   NGINX_ENVSUBST_FILTER                                          a regular expression: only variables with such names
# Files that end in .stream-template go to /etc/nginx/stream-conf.d, or as NGINX_ENVSUBST_STREAM_TEMPLATE_SUFFIX and _OUTPUT_DIR say.
set -e
templates=${NGINX_ENVSUBST_TEMPLATE_DIR:-/etc/nginx/templates}
[ -d "$templates" ] || exit 0

say() { [ -n "${NGINX_ENTRYPOINT_QUIET_LOGS-}" ] || echo "${0##*/}: $*"; }
names=$(awk -v filter="${NGINX_ENVSUBST_FILTER-}" 'BEGIN { for (name in ENVIRON) if (name ~ filter) printf "${%s} ", name }' </dev/null)

# render SUFFIX FOLDER
render() {
    # env: for root, the -w of BusyBox's shell is true on a read-only file system too.
    if ! env test -w "$2"; then
        say "ERROR: $templates exists, but $2 is not writable"
        exit 0
    fi
    find -L "$templates" -type f -name "*$1" | sort | while read -r template; do
        relative=${template#"$templates"/}
        target=$2/${relative%"$1"}
        mkdir -p "${target%/*}"
        say "Running envsubst on $template to $target"
        envsubst "$names" <"$template" >"$target"
    done
}

render "${NGINX_ENVSUBST_TEMPLATE_SUFFIX:-.template}" "${NGINX_ENVSUBST_OUTPUT_DIR:-/etc/nginx/conf.d}"

suffix=${NGINX_ENVSUBST_STREAM_TEMPLATE_SUFFIX:-.stream-template}
output=${NGINX_ENVSUBST_STREAM_OUTPUT_DIR:-/etc/nginx/stream-conf.d}
[ -n "$(find -L "$templates" -name "*$suffix")" ] || exit 0
mkdir -p "$output"
render "$suffix" "$output"
if grep -Eq '^[[:space:]]*stream[[:space:]]*(\{|$)' /etc/nginx/nginx.conf; then
    say "nginx.conf has a stream block already, which must include $output/*.conf"
elif env test -w /etc/nginx/nginx.conf; then
    printf '\nstream {\n    include %s/*.conf;\n}\n' "$output" >>/etc/nginx/nginx.conf
else
    say "info: can not modify /etc/nginx/nginx.conf (read-only file system?)"
fi
