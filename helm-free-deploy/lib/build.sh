# shellcheck shell=bash
# Builds the image that has only Outrider, without taking from the node what it needs to serve. Sourced by images.sh.

BUILD_CONTAINER=outrider-build
declare -A OUTPUT_OF=([native]=outrider [jvm]=quarkus-app)

# These and the options of Maven's own JVM keep the compilers within BUILD_MEMORY.
declare -A MAVEN_OPTIONS=(
    [native]='-Dquarkus.native.native-image-xmx=4500m -Dquarkus.native.additional-build-args-append=-J-XX:NewRatio=3' [jvm]=''
)

dockerfile_of() { echo "$HERE/../src/main/docker/Dockerfile.$1"; } # KIND

# The Dockerfile names the compiler's image and its command, so that the installer compiles what `docker build` would.
compiler_image() { sed -En 's/^FROM (.*:.*) AS (build|jdk)$/\1/p' "$(dockerfile_of "$1")"; } # KIND
compiler_command() { sed -n 's|^RUN .* \(\./mvnw .*\)|\1|p' "$(dockerfile_of "$1")"; }      # KIND
maven_jvm() { sed -n 's/^ENV MAVEN_OPTS="\(.*\)"$/\1/p' "$(dockerfile_of jvm)"; }

# Compiles in a container, because `docker build` takes no limits. The container cannot take more than the chosen memory, gets the
# processor only as far as other containers leave it, and is the first that the kernel kills if the host runs out of memory all the same.
compile() { # KIND DIRECTORY
    local need=${BUILD_MEMORY[$CHOSEN]} with_swap
    with_swap=$((MEMORY_CAP > need ? MEMORY_CAP : need))
    has_image "$(compiler_image "$1")" || pull_pin "$(compiler_image "$1")" || return
    docker create --name $BUILD_CONTAINER --label traefik.enable=false --user 0 --workdir /code --entrypoint sh \
        --memory "${MEMORY_CAP}m" --memory-swap "${with_swap}m" --cpu-shares 2 --oom-score-adj 1000 \
        --env HOME=/root --env MALLOC_ARENA_MAX=2 --env MAVEN_OPTS="$(maven_jvm)" \
        "$(compiler_image "$1")" -c "exec $(compiler_command "$1") ${MAVEN_OPTIONS[$1]}" >/dev/null || return
    tar -C "$HERE/.." -c mvnw pom.xml .mvn src/main | docker cp - $BUILD_CONTAINER:/code || return
    if ! docker start --attach $BUILD_CONTAINER; then
        if [ "$(property $BUILD_CONTAINER '{{.State.OOMKilled}}')" = true ]; then
            warn "${TITLE_OF_BUILD[$1]} ran out of memory, and was ended: docs/reference/installer.md#builds has other means to get the image"
        fi
        return 1
    fi
    docker cp "$BUILD_CONTAINER:/code/target/${OUTPUT_OF[$1]}" "$2/"
}

# An executable may need a newer C library than the image has. One from another machine may also be of another version.
check_executable() {
    local said image version
    image=$(base_image) version=${image##*:}
    if ! said=$(docker run --rm --network none --label traefik.enable=false "$image" version 2>&1) ||
        [[ -n ${OUTRIDER_EXECUTABLE:-} && $said != "outrider $version "* ]]; then
        warn "${OUTRIDER_EXECUTABLE:-the executable} is not Outrider $version, or does not run in the image. Asked for its version, it said: ${said:-nothing}"
        return 1
    fi
}

# Makes the base image by the CHOSEN build. The subshell's trap also cleans up after Ctrl-C. /tmp may be memory, and /var/tmp is not.
build_base_image() (
    kind=${CHOSEN#*_}
    context=$(mktemp -d /var/tmp/outrider-build.XXXXXX) || exit
    trap 'docker rm -f $BUILD_CONTAINER >/dev/null 2>&1; rm -rf "$context"' EXIT
    trap 'exit 130' HUP INT TERM
    mkdir -p "$context/target" "$context/src/main" && cp -r "$HERE/../src/main/docker" "$context/src/main/" || exit
    if [[ $CHOSEN == ready_* ]]; then
        cp -rL "$(ready_build "$kind")" "$context/target/${OUTPUT_OF[$kind]}" || exit
    else
        # A run that was killed has left its container.
        docker rm -f $BUILD_CONTAINER >/dev/null 2>&1 || true
        compile "$kind" "$context/target" || exit
    fi
    # Outrider's user has to read the jars, whatever root's umask is.
    chmod -R a+rX "$context/target" &&
        DOCKER_BUILDKIT=1 docker build -f "$(dockerfile_of "$kind")" --target prebuilt -t "$(base_image)" "$context" || exit
    if [ "$kind" = native ]; then check_executable; fi
)
