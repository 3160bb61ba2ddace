# shellcheck shell=bash
# What a node brings to another host: these scripts, the images, the secrets and the registry. Sourced by node.sh and upgrade.sh.

# The scripts are run from here, as from a checkout. So the node's own copy changes only when the node does.
INCOMING=$BUNDLE_HOME.incoming

# Runs on the host, and prints KEY=value.
describe_host() { # ADDRESS OF A NODE, FORMAT OF A BUILD, DIRECTORY OF THE SCRIPTS
    local etc
    etc=$(installed_etc)
    echo "etc=$etc"
    echo "user=$(id -u)"
    echo "name=$(hostname -f 2>/dev/null || hostname)"
    echo "processor=$(uname -m)"
    echo "address=$(ip -o route get "$1" 2>/dev/null | sed -n 's/.* src \([^ ]*\).*/\1/p')"
    if [ -s "$etc/secrets/peers_token" ]; then echo "token=$(head -n 1 "$etc/secrets/peers_token" | tr -d '\n' | sha256sum)"; fi
    if [ -e "$etc/node.env" ]; then echo installed=yes; else echo installed=no; fi
    sed -En 's/^ *(NODE|NODE_ADDRESS|PROFILES|OUTRIDER_BUILD|OUTRIDER_IMAGE)="?([^"\r]*)"?.*/\1=\2/p' "$etc/node.env" 2>/dev/null || true
    echo "build=$(docker inspect -f "$2" bolabaden-outrider-1 2>/dev/null)"
    echo "version=$(version_of "$3")"
}

# What `describe_host` has said on the host that was last met.
declare -A HOST=()
meet_host() { # TARGET
    local line facts
    check_target "$1"
    if ! connect "$1"; then
        fail "ssh cannot connect to $1: $(why_no_connection)" "see that 'sudo ssh $1 true' works, for example by ssh-copy-id"
        exit 1
    fi
    if ! facts=$(call_on "$1" describe_host "${SETTINGS[NODE_ADDRESS]}" "$BUILD_FORMAT" "$BUNDLE" </dev/null) || [[ $facts != *user=0* ]]; then
        fail "$1 does not run bash as root" "name root@HOST, or USER@HOST of a user who may use sudo without a password"
        exit 1
    fi
    HOST=()
    while IFS= read -r line; do
        if [[ $line == ?*=* ]]; then HOST[${line%%=*}]=${line#*=}; fi
    done <<<"$facts"
    if [ -n "${HOST[token]:-}" ] && [ -n "$(secret peers_token)" ] && [ "${HOST[token]}" != "$(secret peers_token | tr -d '\n' | sha256sum)" ]; then
        die "$1 is a node of another fleet. To make it one of this fleet, first run there: sudo outrider uninstall"
    fi
}

has_same_processor() { [ "${HOST[processor]}" = "$(uname -m)" ]; }

pack_bundle() {
    copy_scripts "$WORK/bundle"
    (cd "$WORK/bundle" && find . -mindepth 1 -maxdepth 1 -printf '%P\0' | tar --null -T - -czf ../bundle.tgz)
}

# Runs on the host, and leaves nothing there. With the sources, bootstrap.sh also checks that the host can build.
check_from_bundle() { # PATTERN OF FILES, OPTION...
    directory=$(mktemp -d)
    trap 'rm -rf "$directory"' EXIT
    tar -C "$directory" --no-same-owner -xz --wildcards "$1"
    bash "$directory/helm-free-deploy/bootstrap.sh" --check --no-input "${@:2}"
}

# Runs on the host.
unpack_bundle() { # DIRECTORY
    rm -rf "$1"
    (umask 022 && mkdir -p "$1")
    tar -C "$1" --no-same-owner -xpz
}

# Runs on the host. Existing files are kept: a node already has the same secrets, and gets the registry from its peers. The others
# are listed in .brought, for their removal.
unpack_settings() { # DIRECTORY
    mkdir -p "$1"
    incoming=$(mktemp -d "$1/.incoming-XXXXXX")
    trap 'rm -rf "$incoming"' EXIT
    tar -C "$incoming" --numeric-owner -xp
    if [ -e "$1/registry/services.yaml" ]; then rm -rf "$incoming/registry"; fi
    find "$incoming" ! -type d -printf '%P\n' | while read -r file; do
        if [ ! -e "$1/$file" ]; then echo "$file" >>"$1/.brought"; fi
    done
    tar -C "$incoming" -c . | tar -C "$1" --numeric-owner --skip-old-files -xp
}

bring_settings() { # TARGET
    local part parts=()
    for part in registry ca.pem ssh-targets secrets/{peers_token,redis_password,cf_api_token,registry}; do
        if [ -e "${SETTINGS[BOLABADEN_ETC]}/$part" ]; then parts+=("$part"); fi
    done
    tar -C "${SETTINGS[BOLABADEN_ETC]}" --exclude='*.sync-conflict-*' --numeric-owner -c "${parts[@]}" |
        call_on "$1" unpack_settings "${HOST[etc]}"
}

# Tells one build of Outrider from another, also where two hosts' Dockers give an image different ids.
BUILD_FORMAT="{{index .Config.Labels \"$SOURCES_LABEL\"}}/{{index .Config.Labels \"org.opencontainers.image.version\"}}"

has_same_image() { # TARGET
    [ "$(on "$1" docker image inspect -f "$BUILD_FORMAT" "$(own_image)" 2>/dev/null </dev/null)" = "$(property "$(own_image)" "$BUILD_FORMAT")" ]
}

# The images that this node has and the host lacks and can run.
images_to_bring() { # TARGET PROFILES
    local image programs='traefik|haproxy' there
    if ! has_same_processor; then return; fi
    if [[ " $2 " != *" edge "* ]]; then programs=haproxy; fi
    if [[ " $2 " == *" redis "* ]]; then programs+='|redis'; fi
    if [[ " $2 " == *" logs "* ]]; then programs+='|grafana/alloy'; fi
    if ! has_same_image "$1"; then own_image; fi
    there=$(on "$1" docker images --format '{{.Repository}}:{{.Tag}}') || return
    sed -En "s,^ *image: docker.io/(library/)?(($programs):.*),\2,p" "$HERE/compose.yaml" | sort -u | while read -r image; do
        if has_image "$image" && ! grep -qxF "$image" <<<"$there"; then
            echo "$image"
            # By this second name, the host's upgrades know that the image is not the pinned one.
            if is_replaced_pin "$image"; then release_line "$image"; fi
        fi
    done
} </dev/null

microseconds_of() { # COMMAND...
    local began=${EPOCHREALTIME//[.,]/}
    "$@" >/dev/null </dev/null
    echo $((${EPOCHREALTIME//[.,]/} - began))
}

# The docker executable serves as sample data that compresses like the programs in an image.
sample() { head -c "$1" "$(command -v docker)"; } # SIZE
send_sample() { sample "$2" | on "$1" dd of=/dev/null status=none; } # TARGET SIZE
pack_sample() { sample "$1" | gzip -1; } # SIZE

# Succeeds if gzip is faster than the link. Both are timed, because a busy host is slow at both. The link has to be slower twice, because a
# single transfer may stall.
packing_pays() { # TARGET
    local packing login
    sample 8M >/dev/null
    packing=$(microseconds_of pack_sample 8M) login=$(microseconds_of send_sample "$1" 0)
    for _ in 1 2; do
        [ $(($(microseconds_of send_sample "$1" 8M) - login)) -gt "$packing" ] || return 1
    done
}

bring_images() { # TARGET IMAGE...
    local pack=(cat)
    if packing_pays "$1"; then pack=(gzip -1); fi
    docker save "${@:2}" | "${pack[@]}" | on "$1" docker load -q >/dev/null
}

bring_version() { # TARGET IMAGES
    local images
    read -r -a images <<<"$(words "$2")"
    must "the scripts cannot be copied" call_on "$1" unpack_bundle "$INCOMING" <"$WORK/bundle.tgz"
    if [ ${#images[@]} -gt 0 ]; then must "the images cannot be brought along" bring_images "$1" "${images[@]}"; fi
}

remove_incoming() { on "$1" rm -rf "$INCOMING" </dev/null; } # TARGET
