# shellcheck shell=bash
# What `outrider node add` brings to a host: these scripts, the images, the secrets and the registry. Sourced by node.sh.

REMOTE_ETC=/etc/bolabaden

# Packs the scripts and the sources. The host needs the sources to tell whether its image is current, or to build for another processor.
pack_bundle() {
    local parts=("${HERE##*/}") part
    for part in pom.xml mvnw .mvn .dockerignore src/main docs; do
        if [ -e "$HERE/../$part" ]; then parts+=("$part"); fi
    done
    tar -C "$HERE/.." --exclude="${HERE##*/}/.env" --exclude="${HERE##*/}/compose.override.yaml" \
        --transform "s|^${HERE##*/}|helm-free-deploy|" -czf "$WORK/bundle.tgz" "${parts[@]}"
}

# Runs on the host, and leaves nothing there.
check_from_bundle() { # OPTION...
    directory=$(mktemp -d)
    trap 'rm -rf "$directory"' EXIT
    tar -C "$directory" --no-same-owner -xz --wildcards 'helm-free-deploy*'
    bash "$directory/helm-free-deploy/bootstrap.sh" --check --no-input "$@"
}

# Runs on the host.
unpack_bundle() { # DIRECTORY
    rm -rf "$1.next"
    mkdir -p "$1.next"
    tar -C "$1.next" --no-same-owner -xz
    rm -rf "$1"
    mv "$1.next" "$1"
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
        call_on "$1" unpack_settings $REMOTE_ETC
}

own_image() { if is_published; then echo "${SETTINGS[OUTRIDER_IMAGE]}"; else edge_image; fi; }

# Tells one build of Outrider from another, also where two hosts' Dockers give an image different ids.
BUILD_FORMAT="{{index .Config.Labels \"$SOURCES_LABEL\"}}/{{index .Config.Labels \"org.opencontainers.image.version\"}}"

# The images that this node has and the host lacks.
images_to_bring() { # TARGET PROFILES
    local image programs='traefik|haproxy' there
    if [[ " $2 " != *" edge "* ]]; then programs=haproxy; fi
    if [[ " $2 " == *" redis "* ]]; then programs+='|redis'; fi
    if [ "$(on "$1" docker image inspect -f "$BUILD_FORMAT" "$(own_image)" 2>/dev/null)" != "$(property "$(own_image)" "$BUILD_FORMAT")" ]; then
        own_image
    fi
    there=$(on "$1" docker images --format '{{.Repository}}:{{.Tag}}')
    sed -En "s,^ *image: docker.io/library/(($programs):.*),\1,p" "$HERE/compose.yaml" | sort -u | while read -r image; do
        if has_image "$image" && ! grep -qxF "$image" <<<"$there"; then echo "$image"; fi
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
