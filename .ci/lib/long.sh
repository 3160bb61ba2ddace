# Sourced by ./verify: the parts of --long.
# shellcheck shell=bash disable=SC2154 # the options come from ./verify, and story_options from steps.sh

. .ci/lib/long-progress.sh

# What becomes of the steps that have passed: "resume" skips them, "again" runs them, and "left" runs nothing.
progress=resume

LONG_PARTS=(simulate fuzz import mutation versions reproducible dashboards acceptance chaos oracle breadth stories damage docker)

# Prints the classes of a part, with commas. They are found by name and package, so a new long test needs no entry.
classes_of() { # PART
    local where
    case $1 in
        stories) where=(-name 'Long*' ! -name LongOracle.java ! -path '*/damage/*') ;;
        damage) where=(-name 'Long*' -path '*/damage/*') ;;
        docker) where=(-path '*/endtoend/docker/*') ;;
        *) where=(-name "$1.java") ;;
    esac
    find src/test/java -type f "${where[@]}" ! -name '*Test.java' -exec grep -qE '^ *@(\w*Test|TestFactory)\b' {} \; -printf '%f\n' |
        sed 's/\.java$//' | sort | paste -sd,
}

# Prints the steps of a part, one in a line. A part that takes hours has a step for each class.
steps_of() { # PART
    case $1 in
        # HowToPagesIT takes all pages only here.
        stories) echo "$(classes_of stories),HowToPagesIT" ;;
        damage) classes_of damage ;;
        docker) echo "$(classes_of docker),source" ;;
        *) echo "$1" ;;
    esac | tr , '\n'
}

verify_long() {
    local part step steps passed left
    if [ ${#parts[@]} = 0 ]; then parts=("${LONG_PARTS[@]}"); fi
    for part in "${parts[@]}"; do check_part "$part"; done
    mapfile -t steps < <(for part in "${parts[@]}"; do steps_of "$part"; done | awk '!seen[$0]++')
    open_progress
    if [ "$progress" = again ]; then for step in "${steps[@]}"; do forget_step "$step"; done; fi
    mapfile -t passed < <(passed_steps "${steps[@]}")
    mapfile -t left < <(steps_left "${steps[@]}")
    if [ ${#passed[@]} -gt 0 ]; then say "skips what has passed on these sources, unless you add --again: ${passed[*]}"; fi
    if [ "$progress" = left ] || [ ${#left[@]} = 0 ]; then
        echo "verify: $(what_is_left "${steps[@]}")"
        exit 0
    fi
    trap 'say "stopped, and the same command goes on from here; $(what_is_left "${steps[@]}")"; exit 130' INT TERM
    prepare_long "${left[@]%%=*}"
    for step in "${left[@]}"; do
        say "$(what_is_left "${steps[@]}")"
        run_and_remember "$step"
    done
    trap - INT TERM
    summary+=("$(what_is_left "${steps[@]}")")
}

check_part() { # PART[=COUNT]
    [[ $1 != *=* || $1 =~ ^(chaos|oracle|import|fuzz|simulate)=[1-9][0-9]*$ ]] ||
        refuse "$1: expected ${1%%=*} alone, or a number above 0 where ./verify --help shows one"
    [[ " ${LONG_PARTS[*]} source " == *" ${1%%=*} "* || -n $(classes_of "$1") ]] ||
        refuse "--long: '$1' is no long test's class, and none of: ${LONG_PARTS[*]}"
}

# Installs and builds once what all those steps need.
prepare_long() { # STEP...
    local part needs=classes
    for part; do
        case $part in
            simulate | fuzz | import | mutation | reproducible | dashboards) ;;
            versions) needs=${needs/classes/package} ;;
            *) needs=stories ;;
        esac
    done
    case $needs in
        stories) prepare_stories ;;
        package)
            set_up all
            stage build build package "$NO_ANALYSIS"
            ;;
        classes)
            set_up unit
            stage build build test-compile "$NO_ANALYSIS"
            ;;
    esac
    stop_if_failed
}

run_long() { # STEP
    case $1 in
        simulate) generated simulation -Dtest='SimulationTest#millionsOfStepsBreakNoRule' -Doutrider.simulation.steps="${count:-10000000}" ;;
        fuzz) generated fuzz -Dtest=HostileInputTest,FailureDetectorTest -Doutrider.fuzz="${count:-50000}" -Doutrider.fuzz.seed="${FUZZ_SEED:-1}" ;;
        import)
            generated import -Dtest='%regex[.*/importing(/haproxy|/traefik)?/\w+Test.class]' -Doutrider.import.setups="${count:-150}" \
                -Doutrider.import.seed="${IMPORT_SEED:-1}"
            grep -h ' set-ups.*EASIER' target/verify-import.log || true
            ;;
        mutation | reproducible | dashboards) stage "$1" ".ci/$1" ;;
        versions)
            stage versions .ci/versions
            readarray -t -O ${#summary[@]} summary < <(grep '^versions: left out' target/verify-versions.log)
            ;;
        acceptance)
            stage acceptance black_box "${story_options[@]}" -Dit.test="$ACCEPTANCE"
            stage seed black_box "${story_options[@]}" -Dit.test=SeedStories -Doutrider.update-docs=false
            ;;
        breadth) test_breadth ;;
        chaos) stage chaos black_box "${story_options[@]}" -Dit.test=Chaos -Doutrider.chaos.minutes="${count:-10}" ;;
        oracle) long_oracle ;;
        source) if [ "$jvm" = yes ]; then stage source .ci/image-from-source --jvm; else stage source .ci/image-from-source; fi ;;
        *) stage "$1" long_classes "$1" ;;
    esac
}

# Runs unit tests that generate their cases, with more cases than they take by themselves.
generated() { # STAGE OPTION...
    stage "$1" unit_tests "${@:2}" "-Doutrider.update-docs=$write" "-Doutrider.test.compiler=$OPTIMISING"
}

# These tests start whole applications and Docker hosts, so they keep the machine's PATH.
long_classes() { # CLASS
    .ci/released || return
    if [ "$1" = LongOrdinaryLife ]; then
        .ci/packages docker-registry fossil prometheus-pushgateway radicale webhook python3-httpbin:/usr/lib/python3/dist-packages/httpbin/core.py || return
    fi
    if [[ $1 == LongShippedLog || $1 == LongLokiGate ]]; then .ci/log-shipper || return; fi
    ./mvnw failsafe:integration-test failsafe:verify "${story_options[@]}" -Dit.test="$1" \
        -Doutrider.{pages,releases,mistakes}=all -Doutrider.verdicts.faults=15 -Doutrider.verdicts.minutes=60
}

long_oracle() {
    local line classes=LongOracle traefik=()
    if [ -n "${ORACLE_TRAEFIK:-}" ]; then
        line=$("$ORACLE_TRAEFIK" version | sed -nE 's/^Version: +v?([0-9]+\.[0-9]+)\..*/\1/p') || true
        [ -n "$line" ] || refuse "ORACLE_TRAEFIK: '$ORACLE_TRAEFIK version' names no release; give the path of a Traefik that was built with its version"
        traefik=("-Doutrider.traefik.$line=$(readlink -f "$(command -v "$ORACLE_TRAEFIK")")" "-Doutrider.oracle.line=$line")
        # It needs a newer Traefik than .ci/setup fetches.
        classes+=,LongChangedTlsOptions
    fi
    stage oracle black_box "${story_options[@]}" -Dit.test="$classes" -Doutrider.oracle.setups="${count:-2000}" \
        -Doutrider.oracle.seed="${ORACLE_SEED:-1}" "${traefik[@]}"
}
