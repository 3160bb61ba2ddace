# shellcheck shell=bash
# Outrider's image: a published one if node.env names it, else built from the checkout. Sourced by containers.sh.

SOURCES_LABEL=org.bolabaden.outrider.sources

has_image() { docker image inspect "$1" >/dev/null 2>&1; }

# The image that compose.yaml runs.
edge_image() { sed -n 's/^ *image: \(outrider-edge:.*\)/\1/p' "$HERE/compose.yaml"; }

# Prints the image that has only Outrider. compose.yaml builds the edge image from it.
base_image() { sed -n 's/.*OUTRIDER: "\([^"]*\)".*/\1/p' "$HERE/compose.yaml"; }

is_published() { [ -n "${SETTINGS[OUTRIDER_IMAGE]}" ]; }

# A hash of all that Outrider's image is built from. The image is labelled with it, so that a newer checkout is built anew.
sources() {
    {
        echo "${SETTINGS[OUTRIDER_BUILD]}"
        (cd "$HERE/.." && find pom.xml src/main helm-free-deploy/compose.yaml -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum)
    } | sha256sum | cut -c 1-16
}

SOURCES=''
is_built() {
    if is_published; then
        has_image "$(edge_image)" && [ "$(property "$(edge_image)" '{{.Id}}')" = "$(property "${SETTINGS[OUTRIDER_IMAGE]}" '{{.Id}}')" ]
    else
        SOURCES=${SOURCES:-$(sources)}
        [ "$(property "$(edge_image)" "{{index .Config.Labels \"$SOURCES_LABEL\"}}")" = "$SOURCES" ]
    fi
}

check_sources() {
    if ! is_published && [ ! -e "$HERE/../pom.xml" ]; then
        die "there are no sources beside $HERE to build Outrider from: name a published image with --image"
    fi
}

# The two bytes of an ELF header that tell amd64 from arm64.
processor_of() { od -An -j 18 -N 2 "$1"; }

# Succeeds if target/ has the build that OUTRIDER_BUILD names, for this processor and newer than all sources.
is_prebuilt() {
    local source=$HERE/.. built
    if [ "${SETTINGS[OUTRIDER_BUILD]}" = jvm ]; then
        built=$source/target/quarkus-app/quarkus-run.jar
        [ -e "$built" ] || return
    else
        built=$source/target/outrider
        [ -x "$built" ] && [ "$(processor_of "$built")" = "$(processor_of "$BASH")" ] || return
    fi
    [ -z "$(find "$source/src/main" "$source/pom.xml" -newer "$built" -print -quit)" ]
}

how_to_get_image() {
    if is_published; then
        echo "take Outrider's image ${SETTINGS[OUTRIDER_IMAGE]}"
    else
        echo "build Outrider's image from this checkout, which takes some minutes"
    fi
}

# Pulls or builds Outrider's image. A build gets its label last, so that an interrupted build does not count as complete.
build_images() {
    local target=() source=$HERE/.. published=${SETTINGS[OUTRIDER_IMAGE]}
    if is_published; then
        { has_image "$published" || docker pull "$published"; } && docker tag "$published" "$(edge_image)"
        return
    fi
    SOURCES=$(sources)
    if is_prebuilt; then target=(--target prebuilt); fi
    DOCKER_BUILDKIT=1 docker build -f "$source/src/main/docker/Dockerfile.${SETTINGS[OUTRIDER_BUILD]}" "${target[@]}" -t "$(base_image)" "$source" &&
        compose build outrider &&
        echo "FROM $(edge_image)" | DOCKER_BUILDKIT=1 docker build --label "$SOURCES_LABEL=$SOURCES" -t "$(edge_image)" -
}
