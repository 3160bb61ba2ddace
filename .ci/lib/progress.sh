# Sourced by stages.sh: remembers what has passed on which inputs, and what failed last, so that a run by hand can go on where one has ended.
# shellcheck shell=bash

# Each line has a stage and the key of the inputs on which it has passed.
PASSED_STAGES=target/verify.passed
# Each line has a stage, a test class that has passed in it, and that class's key.
PASSED_CLASSES=target/verify.passed-classes
# Each line has a test class and its key in this run.
CLASS_KEYS=target/verify.class-keys
# Each line has a stage whose last run failed, and the test classes that failed in it.
FAILED_STAGES=target/verify.failed
# The key of each stage's inputs, as they were when this run began. A stage without one always runs.
declare -A inputs_of=()

# Prints a name that changes with the files below those paths. An option of find may leave some out.
key_of() { # PATH... [OPTION...]
    { find "$@" \( -name __pycache__ -o -name .git -o -path ./target \) -prune -o -type f -print0 2>/dev/null || true; } |
        LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum | cut -c 1-32
}

forget_progress() { rm -f $PASSED_STAGES $PASSED_CLASSES $FAILED_STAGES; }

# Gives the gate's stages their keys. Builds get none, since they see for themselves what is current. Root runs more tests than others.
open_gate_progress() {
    local name checkout
    mkdir -p target
    if [ "${CI:-}" = true ]; then forget_progress; fi
    touch $PASSED_STAGES $PASSED_CLASSES $FAILED_STAGES
    rm -f $CLASS_KEYS
    checkout=$(key_of .)-$EUID
    for name in format quick failovers scripts untimed unit jvm sidecars fleets oracle acceptance; do inputs_of[$name]=$checkout; done
    inputs_of[analysis]=$(key_of .mvn pom.xml src/main/java)
    inputs_of[bench]=$(key_of . -path ./src/test -prune -o)-$EUID
}

# Lets the stages skip single classes too. It needs Python.
open_class_progress() {
    python3 -B "${BASH_SOURCE[0]%/*}/../class_keys.py" src/test "$(key_of . -path ./src/test/java -prune -o)-$EUID" >$CLASS_KEYS
}

has_passed_before() { # STAGE
    [ -n "${inputs_of[$1]:-}" ] && grep -qxF "$1 ${inputs_of[$1]}" $PASSED_STAGES
}

# Prints ",!CLASS" for each class that has passed in that stage on today's inputs, which is how Surefire leaves it out.
without_passed_classes() { # STAGE
    if [ ! -e $CLASS_KEYS ]; then return; fi
    awk -v stage="$1" 'FILENAME == ARGV[1] { key[$1] = $2; next } $1 == stage && key[$2] == $3 && !seen[$2]++ { printf ",!%s", $2 }' \
        $CLASS_KEYS $PASSED_CLASSES
}

failed_last() { # STAGE
    grep -q "^$1 " $FAILED_STAGES
}

classes_that_failed_last() { # STAGE
    sed -n "s/^$1 //p" $FAILED_STAGES
}

# Notes how a stage has ended. What was skipped has not passed, because the next run may find the program that it lacked.
remember() { # STAGE passed|FAILED|incomplete LOG
    if [ -z "${inputs_of[$1]:-}" ]; then return; fi
    sed -i "/^$1 /d" $PASSED_STAGES $FAILED_STAGES
    case $2 in
        passed) echo "$1 ${inputs_of[$1]}" >>$PASSED_STAGES ;;
        FAILED) echo "$1 $(class_outcomes "$3" | awk '$2 == "FAILED" { print $1 }' | sort | paste -sd,)" >>$FAILED_STAGES ;;
    esac
    if [ ! -e $CLASS_KEYS ]; then return; fi
    class_outcomes "$3" | awk -v stage="$1" '
        FILENAME == ARGV[1] { key[$1] = $2; next }
        FILENAME == ARGV[2] { ran[$1]; if ($2 == "passed" && $1 in key) print stage, $1, key[$1]; next }
        !($1 == stage && $2 in ran)' $CLASS_KEYS - $PASSED_CLASSES >$PASSED_CLASSES.new
    mv $PASSED_CLASSES.new $PASSED_CLASSES
}

# Prints each test class of a log with "passed", "FAILED" or "incomplete". A nested class counts for its outer one.
# After a crash of a JVM the log does not show which classes were cut short.
class_outcomes() { # LOG
    awk '/forked VM terminated|error in the forked process/ { crashed = 1 }
        /Tests run: .* -- in / {
            class = $NF; sub(/\$.*/, "", class); ran[class]
            if (class == $NF) ended[class]
            if (!/Failures: 0, Errors: 0,/) failed[class]
            if (!/Skipped: 0,/) skipped[class]
        }
        END {
            for (class in ran) print class, (class in failed ? "FAILED" : crashed || class in skipped || !(class in ended) ? "incomplete" : "passed")
        }' "$1"
}
