# Sourced by ./verify: runs its stages, one after the other or side by side, each with its log in target/ and its line in the summary.
# shellcheck shell=bash disable=SC2034 # failed is for who sources this

# shellcheck source=.ci/lib/progress.sh
. "${BASH_SOURCE[0]%/*}/progress.sh"

summary=()
second_tries=()
skipped=()
messages=()
failed=no
# With "yes", a stage shows nothing of its log but the errors, and prints its line when it ends.
quiet=no
# With "no", a stage runs only some of its tests, and so does not count as passed in the next run.
whole=yes
tests_run=0 tests_failed=0 tests_skipped=0
declare -A begun=() failures_of=()
# An answer that differs from the OpenAPI document fails its test, unless the test is waiting and simply asks again. That is a second try
# too, so the tests also write such answers into this file (DescribedResponses.java).
MISMATCHES=target/openapi-mismatches.txt
CLASS_TIMES=target/class-times.txt
# The tests then print the processor time of each class (ClassCpuTime.java).
export OUTRIDER_PRINT_CPU_TIME=true

# Runs a stage and notes how it ended; fails when it does.
attempt() { # NAME COMMAND...
    local name=$1 log=target/verify-$1.log began=$SECONDS outcome=passed took totals test line
    shift
    if has_passed_before "$name"; then
        printf 'verify: %-10s passed before, on the same inputs\n' "$name"
        return
    fi
    if [ "$1" != await ]; then announce "$name: runs, see $log"; fi
    mkdir -p target
    if [ "$1" != await ]; then : >"$(skipped_file "$name")"; fi
    OUTRIDER_SKIPPED=$(skipped_file "$name") "$@" </dev/null 2>&1 | keep_log "$log" || outcome=FAILED
    if [ $outcome = FAILED ] && [ $quiet = yes ]; then print_errors "$log"; fi
    took="in $((SECONDS - began)) s"
    if [ "$1" = await ]; then took="in $(cut -d' ' -f2 "target/.verify-$name.end") s, $((SECONDS - began)) s of them awaited"; fi
    line=$(printf '%-10s %s %s' "$name" $outcome "$took")
    # Collect the totals of Surefire and Failsafe. The pattern skips the lines of single classes, which have "Time elapsed".
    local failed_before=$tests_failed
    while IFS= read -r totals; do
        count_tests "$totals"
        line+=". $totals"
    done < <(sed -n 's/^\[[A-Z]*\] *\(Tests run: [^T]*\)$/\1/p' "$log")
    if [ $quiet = yes ]; then echo "verify: $line"; else summary+=("$line"); fi
    failures_of[$name]=$((tests_failed - failed_before))
    while IFS= read -r test; do
        skipped+=("$name: $test")
    done < <(sort -u "$(skipped_file "$name")")
    keep_class_times "$name"
    mapfile -t -O ${#messages[@]} messages < <(failure_messages "$name")
    if [ $outcome = passed ] && [[ $whole = no || -s $(skipped_file "$name") ]]; then outcome=incomplete; fi
    remember "$name" $outcome "$log"
    [ $outcome != FAILED ]
}

# A quiet run says what runs only to somebody who watches.
announce() { # TEXT
    if [ $quiet = no ] || [ -t 2 ]; then say "$1"; fi
}

# Adds the classes of a stage to CLASS_TIMES, which has the last time of each class in each stage, the slowest first.
keep_class_times() { # NAME
    touch $CLASS_TIMES
    awk -v stage="$1" '
        FILENAME != ARGV[1] { if (!($5 == stage && $6 in seconds)) print; next }
        { class = $NF; sub(/^org\.bolabaden\.outrider\./, "", class) }
        /^CPU time: .* -- in / { cpu[class] = $3 }
        /Time elapsed: .* -- in / { sub(/.*Time elapsed: /, ""); gsub(/,/, ""); seconds[class] += $1 }
        END { for (class in seconds) printf "%7.1f s %7s CPU  %-10s %s\n", seconds[class], class in cpu ? cpu[class] : "?", stage, class }
    ' "target/verify-$1.log" $CLASS_TIMES | LC_ALL=C sort -rn >$CLASS_TIMES.new
    mv $CLASS_TIMES.new $CLASS_TIMES
}

# Prints a line for each of the first twenty failed tests of a stage. A long message keeps its beginning and its end.
failure_messages() { # NAME
    awk -v stage="$1" '
        test != "" && /^(\tat |\[[A-Z]+\] )/ {
            gsub(/[ \t]+/, " ", text); sub(/^ ([a-z0-9]+\.)*/, "", text); sub(/ $/, "", text)
            if (length(text) > 900) text = substr(text, 1, 600) " ... " substr(text, length(text) - 299)
            if (++shown <= 20) print stage ": " test ": " text
            test = ""
        }
        test != "" { text = text " " $0 }
        /^\[ERROR\] .* -- Time elapsed.*<<< (FAILURE|ERROR)!$/ {
            test = $0; text = ""
            sub(/^\[ERROR\] ([a-z0-9]+\.)*/, "", test); sub(/ -- Time elapsed.*/, "", test)
        }' "target/verify-$1.log"
}

keep_log() { # FILE
    if [ $quiet = yes ]; then cat >"$1"; else tee "$1"; fi
}

# The compiler's warnings count, because they fail the build.
print_errors() { # LOG
    if grep -q '^\[ERROR\]' "$1"; then grep -m 40 -A 10 -E '^\[ERROR\]|^\[WARNING\] .*\.java:' "$1"; else tail -n 40 "$1"; fi
}

count_tests() { # "Tests run: 12, Failures: 0, Errors: 0, Skipped: 0"
    local run failures errors left_out
    read -r run failures errors left_out _ <<<"${1//[^0-9]/ }"
    tests_run=$((tests_run + run)) tests_failed=$((tests_failed + failures + errors)) tests_skipped=$((tests_skipped + left_out))
}

# The tests append a line to this file for each test that they skip (SkippedTests.java).
skipped_file() { # NAME
    echo "$PWD/target/verify-$1.skipped"
}

print_skipped() {
    if [ ${#skipped[@]} = 0 ]; then
        echo "verify: no test was skipped"
    else
        printf 'verify: skipped: %s\n' "${skipped[@]}"
    fi
}

print_second_tries() {
    if [ -e $MISMATCHES ]; then
        mapfile -t -O ${#second_tries[@]} second_tries < <(sort -u $MISMATCHES | sed 's/^/differs from the OpenAPI document: /')
    fi
    if [ ${#second_tries[@]} = 0 ]; then
        echo "verify: no test needed a second try"
    else
        printf 'verify: second try: %s\n' "${second_tries[@]}"
    fi
}

# Like attempt, but a failure makes the whole run fail.
stage() { # NAME COMMAND...
    attempt "$@" || failed=yes
}

# A stage of Surefire or Failsafe that starts programs, and so can fail because the machine is busy.
test_stage() { # NAME COMMAND...
    attempt "$@" || repeat_if_late "$@"
}

# Repeats the failed classes of an attempt, one at a time, if repeatable.py allows it. Otherwise the whole run fails.
repeat_if_late() { # NAME COMMAND...
    local classes
    if classes=$(python3 -B "${BASH_SOURCE[0]%/*}/../repeatable.py" "target/verify-$1.log"); then
        second_try "$@" -Dtest="$classes" -Dit.test="$classes" -Doutrider.test.processes=1
    else
        failed=yes
    fi
}

# Repeats an attempt that has failed, or a part of it. This run decides, and its tests are not counted twice.
second_try() { # NAME COMMAND...
    local run=$tests_run left_out=$tests_skipped
    second_tries+=("$1: $(failed_tests "$1")")
    mv "target/verify-$1.log" "target/verify-$1.first-try.log"
    tests_failed=$((tests_failed - ${failures_of[$1]}))
    stage "$@"
    tests_run=$run tests_skipped=$left_out
}

# The tests that failed in the last run of that stage, on one line.
failed_tests() { # NAME
    sed -nE 's/^\[ERROR\] ([a-z0-9]+\.)+([A-Z][A-Za-z0-9$.]*).*<<< (FAILURE|ERROR)!$/\2/p' "target/verify-$1.log" |
        sort -u | paste -sd' '
}

print_summary() {
    if [ $quiet = no ]; then printf '\n'; fi
    if [ ${#summary[@]} -gt 0 ]; then printf 'verify: %s\n' "${summary[@]}"; fi
    print_skipped
    print_second_tries
    if [ ${#messages[@]} -gt 0 ]; then printf 'verify: failure: %s\n' "${messages[@]}"; fi
    if [ $failed = no ]; then echo "verify: all stages passed in $SECONDS s"; else echo "verify: FAILED after $SECONDS s"; fi
    if [ $tests_run -gt 0 ]; then
        echo "verify: $((tests_run - tests_failed - tests_skipped)) passed, $tests_failed failed, $tests_skipped skipped"
    fi
}

stop_if_failed() {
    if [ $failed = no ]; then return; fi
    print_summary
    exit 1
}

# Starts a command in the background; `stage NAME await NAME` waits for it. It gets its own process group, so that end_what_runs can stop it
# with all its children.
begin() { # NAME COMMAND...
    local name=$1
    shift
    if has_passed_before "$name"; then return; fi
    announce "$name: runs meanwhile, see target/verify-$name.meanwhile.log"
    mkdir -p target
    rm -f "target/.verify-$name.end"
    : >"$(skipped_file "$name")"
    set -m
    (
        began=$SECONDS outcome=0
        OUTRIDER_SKIPPED=$(skipped_file "$name") "$@" || outcome=$?
        echo "$outcome $((SECONDS - began))" >"target/.verify-$name.end"
    ) </dev/null >"target/verify-$name.meanwhile.log" 2>&1 &
    begun[$name]=$!
    set +m
    trap end_what_runs EXIT
}

# Runs a command or a function at idle priority: it gets a processor only while no other program wants one.
when_idle() ( # COMMAND...
    chrt --idle --pid 0 $BASHPID && "$@"
)

await() { # NAME
    tail -n +1 -s 0.2 --pid="${begun[$1]}" -f "target/verify-$1.meanwhile.log"
    has_passed "$1"
}

has_passed() { # NAME of a stage that was begun and has ended
    grep -q '^0 ' "target/.verify-$1.end"
}

end_what_runs() {
    local name
    for name in "${!begun[@]}"; do
        if [ ! -e "target/.verify-$name.end" ]; then kill -- "-${begun[$name]}" 2>/dev/null || true; fi
    done
}
