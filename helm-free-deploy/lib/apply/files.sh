# shellcheck shell=bash
# Which of a node's files are the fleet's settings. All paths are relative to BOLABADEN_ETC. Sourced by apply.sh and node.sh.

LOCAL_MARK='# this node only'

# These are each node's own, or reach the other nodes in another way.
NEVER_SHARED='^(node\.env|\.env|compose\..*|services\.(yaml|d/.*)|(registry|beside|haproxy/conf\.d)/.*|traefik/default\.pem'
NEVER_SHARED+='|traefik/dynamic/(\.?outrider(-(api|hop|passed|acme|orders|certificates))?|\.?bolabaden(-api)?)\.yaml.*'
NEVER_SHARED+='|secrets/(api_token|status_token|peers_token|redis_password|grafana_password))$|(^|/)\.\.?(/|$)'

is_dynamic() { [[ $1 == traefik/dynamic/*.@(yaml|yml|toml) ]]; } # FILE

# Succeeds for the files that are merged line by line. The files that they name are replaced as a whole.
is_configuration() { [[ $1 == @(watcher.yaml|traefik/traefik.yml|haproxy/base.cfg) ]] || is_dynamic "$1"; } # FILE

is_local() { [ -f "$1" ] && [[ $(head -n 1 "$1" | tr -d '\0') == "$LOCAL_MARK"* ]]; } # PATH

files_in() { find "$@" -type f -printf '%P\n' | sort -u; } # DIRECTORY...

is_same() { cmp -s "$1" "$2" || [[ ! -e $1 && ! -e $2 ]]; } # PATH PATH

# Copies the files that standard input lists, as far as they exist, with the owners and modes of their directories.
copy_files() ( # FROM TO
    mkdir -p "$2"
    cd "$1" || exit
    while IFS= read -r file; do
        if [ -f "$file" ]; then cp -Lp --parents -- "$file" "$2" || exit; fi
    done
)

configuration_files() (
    cd "${SETTINGS[BOLABADEN_ETC]}" || exit
    printf '%s\n' watcher.yaml haproxy/base.cfg
    if ! has_profile edge; then return; fi
    echo traefik/traefik.yml
    find -L traefik/dynamic -type f ! -uid 65532 -regex '.*\.\(ya?ml\|toml\)' | { grep -vE "$NEVER_SHARED" || true; }
)

# A named directory counts with all its files, unless it is one of those in which the owner keeps other things too.
named_files() ( # with the paths on standard input
    cd "${SETTINGS[BOLABADEN_ETC]}" || exit
    while IFS= read -r path; do
        if [[ -e $path && ${path%/} != @(secrets|traefik|haproxy|traefik/dynamic) ]]; then find -L "./${path%/}" -type f; fi
    done | cut -c 3- | { grep -vE "$NEVER_SHARED" || true; }
)

# Copies what this node shares into next/.
copy_shared_files() { # DIRECTORY
    local etc=${SETTINGS[BOLABADEN_ETC]} file
    configuration_files | copy_files "$etc" "$1/next"
    outrider_on "$WORK" share "$1"
    named_files <"$1/named" | sort -u | while IFS= read -r file; do
        if ! is_configuration "$file"; then echo "$file"; fi
    done | copy_files "$etc" "$1/next"
}

# Passes a file through a filter, and keeps its owner and mode.
filter_file() { # PATH FILTER...
    if [ ! -e "$1" ]; then return; fi
    "${@:2}" <"$1" >"$WORK/rewritten"
    cat "$WORK/rewritten" >"$1"
}

# Has a directory and all below it written to the disk, so that it survives a power failure.
flush() { find "$1" -exec sync {} +; } # DIRECTORY

checksums() { # DIRECTORY, with the files on standard input
    local file
    while IFS= read -r file; do
        if [ -f "$1/$file" ]; then sha256sum <"$1/$file"; else echo none; fi
    done
}
