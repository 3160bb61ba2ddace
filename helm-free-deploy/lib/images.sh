# shellcheck shell=bash
# Outrider's image: a published one if node.env names it, else built from the checkout or from an executable. Sourced by containers.sh.

for part in capacity choice pulls build; do
    # shellcheck source=/dev/null
    . "${BASH_SOURCE[0]%/*}/$part.sh"
done

SOURCES_LABEL=org.bolabaden.outrider.sources

has_image() { docker image inspect "$1" >/dev/null 2>&1; }

# The image that compose.yaml runs.
edge_image() { sed -n 's/^ *image: \(outrider-edge:.*\)/\1/p' "$HERE/compose.yaml"; }

# Prints the image that has only Outrider. compose.yaml builds the edge image from it.
base_image() { sed -n 's/.*OUTRIDER: "\([^"]*\)".*/\1/p' "$HERE/compose.yaml"; }

is_published() { [ -n "${SETTINGS[OUTRIDER_IMAGE]}" ]; }

own_image() { if is_published; then echo "${SETTINGS[OUTRIDER_IMAGE]}"; else edge_image; fi; }

has_sources() { [ -e "$HERE/../pom.xml" ]; }

# Prints the kinds of build that the settings allow, the best first.
allowed_kinds() {
    if [ -n "${OUTRIDER_EXECUTABLE:-}" ]; then echo native; else echo "${SETTINGS[OUTRIDER_BUILD]/auto/native jvm}"; fi
}

short_hash() { sha256sum | cut -c 1-16; }

# A hash of all that Outrider's image is built from.
sources() {
    (cd "$HERE/.." && find pom.xml src/main helm-free-deploy/compose.yaml -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum) | short_hash
}

# The image's label, by which a newer checkout, another kind of build or another executable is built anew.
SOURCES=''
label_of() { # KIND
    echo "$1-$SOURCES${OUTRIDER_EXECUTABLE:++$(short_hash <"$OUTRIDER_EXECUTABLE")}"
}

# An image of the right sources stays, whichever build would fit today. One that was made from an executable needs that file only once.
is_built() {
    local label kind
    if is_published; then
        has_image "$(edge_image)" && [ "$(property "$(edge_image)" '{{.Id}}')" = "$(property "${SETTINGS[OUTRIDER_IMAGE]}" '{{.Id}}')" ]
        return
    fi
    SOURCES=${SOURCES:-$(sources)} label=$(property "$(edge_image)" "{{index .Config.Labels \"$SOURCES_LABEL\"}}")
    for kind in $(allowed_kinds); do
        if [[ $label == "$(label_of "$kind")"* ]]; then return 0; fi
    done
    return 1
}

check_sources() {
    if ! is_published && ! has_sources; then
        die "there are no sources beside $HERE to build Outrider from: name a published image with --image"
    fi
    if [ -z "${OUTRIDER_EXECUTABLE:-}" ]; then return; fi
    if is_published; then
        die "--executable does not go with the image ${SETTINGS[OUTRIDER_IMAGE]}: leave out --image, and OUTRIDER_IMAGE in node.env"
    elif [ "${SETTINGS[OUTRIDER_BUILD]}" = jvm ]; then
        die "--executable does not go with the JVM build: leave out --build jvm, and OUTRIDER_BUILD in node.env"
    fi
}

# The two bytes of an ELF header that tell amd64 from arm64.
processor_of() { od -An -j 18 -N 2 "$1" 2>/dev/null; }

# Notes the option --executable. The variable is exported, so that it holds for the scripts that this one runs.
take_executable() { # FILE
    [[ -f $1 && -r $1 ]] || die "--executable wants the file of Outrider's native executable, and '$1' is no file that can be read"
    [ "$(od -An -N 4 "$1")" = "$(od -An -N 4 "$BASH")" ] || die "--executable: $1 is no executable for Linux; docs/reference/installer.md#builds says how to make one"
    [ "$(processor_of "$1")" = "$(processor_of "$BASH")" ] || die "--executable: $1 is for another processor; build it on a machine with $(uname -m)"
    OUTRIDER_EXECUTABLE=$(readlink -f "$1")
    export OUTRIDER_EXECUTABLE
}

# Prints the path of a build that needs no compiler: the file of --executable, or one in target/ that is newer than all sources.
ready_build() { # KIND
    local source=$HERE/.. built newest
    if [ -n "${OUTRIDER_EXECUTABLE:-}" ]; then
        echo "$OUTRIDER_EXECUTABLE"
        return
    fi
    built=${CHECKOUT_TARGET:-${HERE%/*}/target}/${OUTPUT_OF[$1]} newest=$built
    if [ "$1" = jvm ]; then
        newest=$built/quarkus-run.jar
    elif [ ! -x "$built" ] || [ "$(processor_of "$built")" != "$(processor_of "$BASH")" ]; then
        return 0
    fi
    if [ -e "$newest" ] && [ -z "$(find "$source/src/main" "$source/pom.xml" -newer "$newest" -print -quit)" ]; then echo "$built"; fi
}

how_to_get_image() {
    if is_published; then
        echo "take Outrider's image ${SETTINGS[OUTRIDER_IMAGE]}"
    elif [[ $CHOSEN == ready_* ]]; then
        echo "build Outrider's image from $(ready_build "${CHOSEN#*_}")"
    else
        echo "build Outrider's image from this checkout, which takes some minutes"
    fi
}

# Prints the pinned images that the node runs.
pinned_images() {
    compose config --images | sort -u | grep -xFf <(sed -n 's/^ *image: \(docker\.io.*\)/\1/p' "$HERE/compose.yaml") || true
    if is_beside; then haproxy_image; fi
}

# Prints the images that Outrider's is built on. The native compiler's is left out, since the node can do without it.
build_bases() { # KIND
    haproxy_image
    sed -n 's/^FROM \(docker\.io[^ ]*\).*/\1/p' "$(dockerfile_of "$1")"
}

# Prints the images that an upgrade pulls again: the pins that a release line stands in for, and the bases of a build, whose tags move.
moving_images() {
    local image kind
    for image in $(pinned_images); do
        if is_replaced_pin "$image"; then echo "$image"; fi
    done
    if runs_outrider && ! is_published && ! is_built; then
        for kind in $(allowed_kinds); do build_bases "$kind"; done
        if is_replaced_pin "$(compiler_image native)"; then compiler_image native; fi
    fi
}

pull_for_upgrade() {
    pull_again "$(moving_images | sort -u)"
    pull_missing_pins "$(pinned_images)"
}

# Makes the base image by the best of these builds that fits. If the native one fails, it goes on with the JVM build where that is allowed.
build_best() { # KINDS
    local exit=0
    choose_build "$1" || return
    pull_missing_pins "$(pinned_images) $(build_bases "${CHOSEN#*_}")"
    build_base_image || exit=$?
    if [[ $exit == @(0|130) || $CHOSEN == *_jvm ]]; then return $exit; fi
    [[ $1 == *jvm ]] || step_failed "the native build failed" "remove the cause, or give --build jvm${OUTRIDER_EXECUTABLE:+ in place of --executable}"
    warn "the native build failed, see above, so this node gets the JVM build, which takes more memory." \
        "To change later: sudo outrider upgrade --build native, or --executable FILE (docs/reference/installer.md#builds)"
    CHOSEN=''
    build_best jvm
}

# Compose comes first, because it follows compose.override.yaml. Its newer releases refuse a buildx before 0.17.
build_edge_image() {
    if compose build outrider; then return; fi
    if is_at_least 0.17 "$(docker buildx version | cut -d ' ' -f 2)"; then return 1; fi
    say "this buildx is too old for Compose, so docker build makes the image"
    DOCKER_BUILDKIT=1 docker build -t "$(edge_image)" - <"$(dockerfile_of edge)"
}

# Pulls or builds Outrider's image. A build gets its label last, so that an interrupted build does not count as complete.
build_images() {
    if is_published; then
        pull_missing "${SETTINGS[OUTRIDER_IMAGE]}"
        docker tag "${SETTINGS[OUTRIDER_IMAGE]}" "$(edge_image)"
        return
    fi
    SOURCES=$(sources)
    build_best "$(allowed_kinds)" && build_edge_image &&
        echo "FROM $(edge_image)" | DOCKER_BUILDKIT=1 docker build --label "$SOURCES_LABEL=$(label_of "${CHOSEN#*_}")" -t "$(edge_image)" -
}
