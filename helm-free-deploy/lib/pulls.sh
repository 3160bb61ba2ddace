# shellcheck shell=bash
# Pulls the images of other makers. If a registry lacks a pinned tag, the newest image of that release line gets the pin's name on this
# host, so that all Compose files and Dockerfiles stay as they are. Sourced by images.sh.

PULL_REMEDY="let Docker reach that registry; if its limit of pulls is used up: sudo docker login. Then run this again"

# Prints the tag that follows a pin's release line, or nothing if the image is no pin. Prometheus and Alloy have no tag for a minor version.
release_line() { # IMAGE
    case $1 in
        */prometheus:v*.*) echo "${1%.*.*}" ;;
        */alloy:v*) echo "${1%:*}:latest" ;;
        *mandrel-builder-image:*-java*) echo "${1%:*}:jdk-${1##*-java}" ;;
        *) sed -En 's/(:v?[0-9]+\.[0-9]+)\.[0-9]+(-[a-z]+)?$/\1\2/p' <<<"$1" ;;
    esac
}

# Only a tag that does not exist is replaced. A registry that is unreachable, or whose limit is used up, may well have the pin.
pull_pin() { # IMAGE
    local error line
    if { error=$(docker pull "$1" 2>&1 >&3); } 3>&1; then return 0; fi
    echo "$error" >&2
    line=$(release_line "$1")
    [[ -n $line && $error =~ manifest\ unknown|no\ matching\ manifest|${1##*:}:?\ not\ found ]] || return 1
    docker pull "$line" && docker tag "$line" "$1" || return 1
    warn "the registry does not have $1, so this node uses $line under that name. That may be an older release; each upgrade tries the pin again"
}

pull_missing_pins() { # IMAGES
    local image
    for image in $1; do
        has_image "$image" || pull_pin "$image" || step_failed "the image $image cannot be pulled" "$PULL_REMEDY"
    done
}

# Outrider's own image is never replaced by another version.
pull_missing() { # IMAGE
    has_image "$1" || docker pull "$1" || step_failed "the image $1 cannot be pulled" "$PULL_REMEDY"
}

# Succeeds if this host has the image of the release line under the pin's name.
is_replaced_pin() { # IMAGE
    local line
    line=$(release_line "$1")
    [ -n "$line" ] && has_image "$line" && [ "$(property "$line" '{{.Id}}')" = "$(property "$1" '{{.Id}}')" ]
}

# Pulls those of the images that this host has. It stops at the first failure, since a host without a registry would wait for each one.
pull_again() { # IMAGES
    local image
    for image in $1; do
        if has_image "$image" && ! pull_pin "$image"; then
            warn "$image cannot be pulled again, so the upgrade goes on with the images that this node has"
            return
        fi
    done
}
