# Sourced by long.sh: remembers which steps of --long have passed on these sources, so that a stopped run can go on.
# shellcheck shell=bash disable=SC2154,SC2034 # the options come from ./verify, and failed and summary from stages.sh

# The first line names the sources, and each further line a step that has passed on them.
PASSED_STEPS=target/verify-long.passed

# Prints a name that changes with all that the tests build, run or read. It leaves out bench/, whose results --write changes.
sources_key() { key_of .ci .mvn README.md demo docs helm-free-deploy outrider package pom.xml src verify; }

# Prints a step with the options that change what it does. It has not passed with other options.
record_of() { # STEP
    local variable record="$1 jvm=$jvm write=$write"
    case ${1%%=*} in
        fuzz | import | oracle)
            for variable in $(compgen -v "$(tr '[:lower:]' '[:upper:]' <<<"${1%%=*}")_"); do record+=" $variable=${!variable}"; done
            ;;
    esac
    echo "$record"
}

# Forgets what has passed on other sources.
open_progress() {
    local key
    key=$(sources_key)
    if [ "$(head -n 1 $PASSED_STEPS 2>/dev/null)" = "$key" ]; then return; fi
    if [ -e $PASSED_STEPS ]; then say "the sources have changed since the last long run, so no step counts as passed"; fi
    mkdir -p target
    echo "$key" >$PASSED_STEPS
}

has_step_passed() { grep -qxF -- "$(record_of "$1")" $PASSED_STEPS; }

forget_step() { # STEP
    grep -vxF -- "$(record_of "$1")" $PASSED_STEPS >$PASSED_STEPS.new
    mv $PASSED_STEPS.new $PASSED_STEPS
}

passed_steps() { # STEP...
    local step
    for step; do if has_step_passed "$step"; then echo "$step"; fi; done
}

steps_left() { # STEP...
    local step
    for step; do has_step_passed "$step" || echo "$step"; done
}

what_is_left() { # STEP...
    local left
    mapfile -t left < <(steps_left "$@")
    if [ ${#left[@]} = 0 ]; then
        echo "no step is left: all $# have passed on these sources"
    else
        echo "${#left[@]} of $# steps are left: ${left[*]}"
    fi
}

# Runs a step, and remembers it if all its stages pass. It calls run_long outside any condition, so that "set -e" holds there.
run_and_remember() { # STEP
    local name count failed_before=$failed
    IFS='=' read -r name count <<<"$1"
    failed=no
    run_long "$name"
    if [ $failed = no ]; then
        record_of "$1" >>$PASSED_STEPS
        failed=$failed_before
    fi
}
