# shellcheck shell=bash
# Chooses the best build of Outrider's image that this host has room for, and says why. Sourced by images.sh.

# The MB that each build needs: docs/reference/installer.md#builds has the measurements. A build is compiled here, or ready: then it is only put into an image.
declare -A BUILD_MEMORY=([ready_native]=100 [compile_native]=6000 [ready_jvm]=400 [compile_jvm]=512)
declare -A BUILD_DISK=([ready_native]=800 [compile_native]=4000 [ready_jvm]=1600 [compile_jvm]=2000)
# The MB that the containers of the profile edge take while they serve.
declare -A NODE_MEMORY=([native]=200 [jvm]=400)
declare -A TITLE_OF_BUILD=([native]='the native build' [jvm]='the JVM build')

# The chosen key of BUILD_MEMORY, and the MB of memory that its compiler may take. What it needs beyond that is swap.
CHOSEN='' MEMORY_CAP=0

least() { echo $(($1 < $2 ? $1 : $2)); }

node_serves() { [ "$(property bolabaden-outrider-1 '{{.State.Running}}')" = true ]; }

# The MB that a build leaves alone: for Docker's own work, and on a node that serves also for a burst of visitors.
memory_reserve() { if node_serves; then echo 200; else echo 50; fi; }

# Prints what the build lacks, and nothing if it fits. Swap may stand in for a third of the JVM build's memory. The native build gets
# none, because it goes through its gigabytes again and again.
lack_of() { # BUILD MEMORY SWAP DISK
    local need=$((BUILD_MEMORY[$1] + $(memory_reserve))) swap=0
    if [ "$1" = compile_jvm ]; then swap=$(least "$3" $((BUILD_MEMORY[$1] / 3))); fi
    if [ $(($2 + swap)) -lt $need ]; then
        echo "needs $need MB of memory, and $2 MB are available$(if [ "$3" -gt 0 ]; then echo " (of the swap, $swap MB count)"; fi)"
    elif [ "$4" -lt "${BUILD_DISK[$1]}" ]; then
        echo "needs ${BUILD_DISK[$1]} MB of disk, and $(docker_directory) has $4 MB free"
    fi
}

# Sets CHOSEN, once in a run. Fails with the remedy if no build fits.
choose_build() { # KINDS, THE BEST FIRST
    local memory swap disk kind build lack='' reasons=''
    if [ -n "$CHOSEN" ]; then return; fi
    if [ "$(property "$BUILD_CONTAINER" '{{.State.Running}}')" = true ]; then
        fail "another build of Outrider runs on this host" "wait for its end, or: sudo docker rm -f $BUILD_CONTAINER"
        return 1
    fi
    memory=$(available_memory) swap=$(available_swap) disk=$(available_disk)
    for kind in $1; do
        if [ -n "$(ready_build "$kind")" ]; then build=ready_$kind; else build=compile_$kind; fi
        lack=$(lack_of "$build" "$memory" "$swap" "$disk")
        if [ -z "$lack" ]; then
            # A quarter more than the need, where the host has it, keeps the compiler's files cached.
            CHOSEN=$build MEMORY_CAP=$(least $((memory - $(memory_reserve))) $((BUILD_MEMORY[$build] * 5 / 4)))
            say_choice "$memory" "$reasons"
            return
        fi
        reasons+="${reasons:+; }${TITLE_OF_BUILD[$kind]} $lack"
    done
    fail "Outrider's image cannot be built here: $reasons" "$(remedy_for "$build" "$lack")"
    return 1
}

say_choice() { # MEMORY WHY_NOT_A_BETTER_ONE
    local kind=${CHOSEN#*_} swap=''
    if [ "$MEMORY_CAP" -lt "${BUILD_MEMORY[$CHOSEN]}" ]; then swap=', and swap'; fi
    if [[ $CHOSEN == ready_* ]]; then
        ok "taking ${TITLE_OF_BUILD[$kind]} in $(ready_build "$kind"), so nothing is compiled"
    else
        ok "taking ${TITLE_OF_BUILD[$kind]}, which needs $((BUILD_MEMORY[$CHOSEN] + $(memory_reserve))) MB of memory; $1 MB are available$swap"
    fi
    if [ -n "$2" ]; then
        say "    $2"
        say "    A node takes about $((NODE_MEMORY[jvm] - NODE_MEMORY[native])) MB more with the JVM build. For a native one from another" \
            "machine: --executable FILE, see docs/reference/installer.md#builds"
    fi
}

remedy_for() { # BUILD LACK
    local elsewhere='build on another machine and give --executable FILE or --image NAME: docs/reference/installer.md#builds'
    if [[ $2 == *'of disk'* ]]; then
        echo "free some disk, for example by 'sudo docker builder prune' and 'sudo docker image prune'$(if [[ $1 == compile_* ]]; then echo "; or $elsewhere"; fi)"
    elif [ "$1" = compile_native ]; then
        echo "let the installer choose, by --build auto; or $elsewhere"
    elif [ "$1" = ready_native ]; then
        echo "stop other programs, or give the host more memory"
    else
        echo "stop other programs for some minutes, or $elsewhere"
    fi
}

# Prints the kind of build in an image or container. Published images and those of older scripts do not say it; the setting stands in then.
kind_in() { # IMAGE_OR_CONTAINER
    local label
    label=$(property "$1" "{{index .Config.Labels \"$SOURCES_LABEL\"}}")
    if [[ $label =~ ^(native|jvm)- ]]; then echo "${BASH_REMATCH[1]}"; else echo "${SETTINGS[OUTRIDER_BUILD]}"; fi
}

memory_to_run() { echo "${NODE_MEMORY[$1]:-${NODE_MEMORY[native]}}"; } # KIND

# Checks that the node's containers will have room. A node that serves needs more only to change from the native build to the JVM's.
check_node_memory() {
    local kind=${CHOSEN#*_} memory need more=''
    kind=${kind:-$(kind_in "$(edge_image)")} memory=$(($(available_memory) + $(available_swap)))
    need=$(memory_to_run "$kind")
    if node_serves; then need=$((need - $(memory_to_run "$(kind_in bolabaden-outrider-1)"))) more=' more with the JVM build'; fi
    if [ "$memory" -lt "$need" ]; then
        fail "the node's containers take about $need MB of memory$more, and $memory MB are available" \
            "stop other programs, or give the host more memory$(if [ "$kind" = jvm ]; then echo "; or take a native build: docs/reference/installer.md#builds"; fi)"
    elif [ -z "$more" ] && [ "$kind" = auto ] && [ "$memory" -lt "${NODE_MEMORY[jvm]}" ]; then
        warn "$memory MB of memory are available, which is enough for the native build only: the JVM build takes ${NODE_MEMORY[jvm]} MB"
    fi
}

check_capacity() {
    if ! runs_outrider; then return; fi
    if builds_here; then choose_build "$(allowed_kinds)" || return 0; fi
    check_node_memory
}
