# Sourced by ./verify: the steps that its modes are made of.
# shellcheck shell=bash disable=SC2154,SC2034 # the options come from ./verify, and the summary from stages.sh

ACCEPTANCE=SanityChecklist,FailureStories
NATIVE_STAGES=(sidecars fleets oracle acceptance)
# Classes run in alphabetical order. SecurityTableIT would be the last and longest of the sidecars' classes, so it starts with the fleets.
WHOLE_NODES='%regex[.*/outrider/((damage|deployment|endtoend|fleet|oracle|released)/.*|blackbox/(Discovery|Seed|security/SecurityTable))IT.class]'
# All classes of a stage may have passed, and one that has failed may be gone.
NONE_IS_FINE=('-D'{surefire,failsafe}.failIfNoSpecifiedTests=false)
# The tests with this tag run only in ./verify --long.
NOT_LONG=-DexcludedGroups=long
NO_ANALYSIS=-Danalysis=-parameters
NO_GRAALVM="no native-image; set GRAALVM_HOME to a GraalVM or Mandrel for JDK $JDK_VERSION"

# Use file locks, because several Maven processes download into one local repository at the same time.
export MAVEN_ARGS="${MAVEN_ARGS:-} -Daether.syncContext.named.factory=file-lock -Daether.syncContext.named.nameMapper=file-gav"
# Other stages keep the processors busy, so Maven gets the collector that takes the least processor time.
export MAVEN_OPTS="${MAVEN_OPTS:-} -XX:+UseSerialGC -Xms1g -XX:+UseTransparentHugePages -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m"
# With less inlining, the JVM's optimising compiler spends less time on a program that runs for a minute or two.
THRIFTY_COMPILER=(MaxInlineLevel=6 FreqInlineSize=120 InlineSmallCode=800 LoopOptsCount=5)
# Switches that compiler on, for the hottest methods alone. By default neither Maven nor a test has it.
OPTIMISING="-XX:TieredStopAtLevel=4 ${THRIFTY_COMPILER[*]/#/-XX:} -XX:Tier4InvocationThreshold=15000"
OPTIMISING+=" -XX:Tier4MinInvocationThreshold=2000 -XX:Tier4CompileThreshold=40000"

# Runs a command whose Maven computes for long enough to gain by the optimising compiler.
optimised() { # COMMAND...
    MAVEN_OPTS="$MAVEN_OPTS $OPTIMISING" "$@"
}

set_up() { # LEVEL of .ci/programs
    local began=$SECONDS
    level=$1
    .ci/setup "$level" || exit 2
    JAVA_HOME=$(find_jdk javac)
    export JAVA_HOME
    # The wrapper fetches Maven at its first call, which two stages must not make at once.
    ./mvnw --version >/dev/null
    if [ $((SECONDS - began)) -gt 5 ]; then summary+=("setup      installed what was missing in $((SECONDS - began)) s"); fi
}

build() { ./mvnw "$@" -DskipTests -Dspotless.check.skip; }

# Packages the JVM build and compiles the tests, unless no source has changed since this function last did so.
build_if_changed() {
    if is_current target/.verify-built src .mvn && [ -e target/quarkus-app/quarkus-run.jar ] && [ -d target/test-classes ]; then return; fi
    touch target/.verify-building
    optimised build package $NO_ANALYSIS -Dcyclonedx.skip && mv target/.verify-building target/.verify-built
}

# Without the profile "quick", which is for a plain ./mvnw test, only the arguments choose the tests.
unit_tests() { with_programs "$level" ./mvnw surefire:test -P '!quick' "$@"; }

black_box() { with_programs "$level" ./mvnw failsafe:integration-test failsafe:verify "$@"; }

# Checks the format while Maven builds. Nothing can be tested after a failed build.
format_beside() { # COMMAND...
    begin format ./mvnw spotless:check
    stage build "$@"
    stage format await format
    stop_if_failed
}

check_analysis() { optimised build compiler:compile -Panalysis-apart; }

check_bench() { with_programs "$level" bench/check; }

check_scripts() { with_programs "$level" python3 -B -m unittest discover -s .ci; }

test_scripts() {
    stage bench check_bench
    stage scripts check_scripts
}

# Does all that only computes, and so keeps both processors busy. No test with a deadline may run meanwhile.
compile_and_compute() {
    begin image build_image
    begin untimed tests_of untimed
    test_scripts
    stop_if_failed
    local name
    for name in untimed released analysis image; do stage $name await $name; done
}

need_graalvm() {
    if ! find_graalvm >/dev/null && [ -n "${OUTRIDER_NATIVE_KIT_SETUP:-}" ]; then stage kit prepare_native_kit; fi
    graalvm=$(find_graalvm) || refuse "$NO_GRAALVM, or test the JVM build with --jvm"
}

# Makes the native executable and its package. The compiler runs only if the cache has no executable of the very same sources.
build_image() {
    local key
    key=$(executable_key "$graalvm") || return
    if take_kept_executable "$key"; then
        say "the sources have not changed, so the executable comes from $KEPT_EXECUTABLES"
        optimised ./mvnw cyclonedx:makeBom jdeb:jdeb@default -Dnative
    else
        compile_image || return
        # A source that was edited since javac ran is not in this executable.
        if is_current target/outrider.jar src/main; then keep_executable "$key"; fi
    fi
}

# The options are for the builder's own JVM, and do not change the executable.
compile_image() {
    local builder=(+UseTransparentHugePages InitialRAMPercentage=25 "${THRIFTY_COMPILER[@]}")
    with_graalvm "$graalvm" ./mvnw cyclonedx:makeBom quarkus:build jdeb:jdeb@default -Dnative \
        -Dquarkus.native.additional-build-args-append="$(IFS=, && echo "${builder[*]/#/-J-XX:}")"
}

# Succeeds if that product of a build is there, and newer than those sources.
is_current() { # FILE SOURCE...
    [ -e "$1" ] && [ -z "$(find "${@:2}" pom.xml -newer "$1" -print -quit)" ]
}

# Runs the tests of a stage of the gate, without the classes that have passed on the same inputs. A later option overrides an earlier one.
# The tests of single sidecars mostly wait, so six of them run side by side. Two cores carry four fleets of whole nodes, but only one of the
# oracle's, which read hundreds of routers each second, or one under load. A fleet that waits for a processor goes on polling, so more at a time
# cost more in all. Where the native executable runs the black-box tests, the JVM build gets those that cover what differs.
tests_of() { # STAGE [OPTION...]
    local processes classes passed tags=("$NOT_LONG") run=(black_box -Doutrider.artefact=native "-Doutrider.test.run=$1")
    case $1 in
        untimed) processes=1 classes='*Test' run=(unit_tests "-Doutrider.test.compiler=$OPTIMISING") tags+=(-Dgroups=untimed) ;;
        unit) processes=7 classes='*Test' run=(unit_tests) tags=("$NOT_LONG,untimed" -Dgroups=slow) ;;
        jvm) processes=2 classes='*IT' run=(black_box) tags+=(-Dgroups=both) ;;
        sidecars) processes=6 classes="*IT,!$WHOLE_NODES" ;;
        fleets) processes=4 classes="$WHOLE_NODES,!OracleIT" ;;
        oracle) processes=1 classes=OracleIT ;;
        acceptance) processes=1 classes=$ACCEPTANCE ;;
    esac
    passed=$(without_passed_classes "$1")
    if [ -n "$passed" ]; then run+=("${NONE_IS_FINE[@]}"); fi
    "${run[@]}" "${tags[@]}" "-Doutrider.test.processes=$processes" '-D'{test,it.test}="$classes$passed" "${@:2}"
}

# Runs stages of the gate in turn, each with the machine to itself.
test_stages() { # STAGE...
    local name
    for name; do
        if [ "$name" = acceptance ] && [ "$EUID" != 0 ]; then
            summary+=("acceptance left out: a network of its own needs root")
        else
            test_stage "$name" tests_of "$name"
        fi
    done
}

# Runs a stage that failed last, or only its failed classes if the log named some.
repeat_failed() { # STAGE
    local classes options=() whole=yes
    classes=$(classes_that_failed_last "$1")
    case $1 in
        analysis | bench | scripts) stage "$1" "check_$1" ;;
        *)
            if [ -n "$classes" ]; then whole=no options=("-Dtest=$classes" "-Dit.test=$classes" "${NONE_IS_FINE[@]}"); fi
            test_stage "$1" tests_of "$1" "${options[@]}"
            ;;
    esac
}

# Runs all that NOT_LONG leaves out, and the health checks over the JDK's channels, which serve where Linux's system calls cannot.
test_breadth() {
    stage released .ci/released
    test_stage long-unit unit_tests -Dgroups=long -Doutrider.test.processes=2
    test_stage channels unit_tests -Dtest='%regex[.*/probe(/engine|/protocols)?/\w+Test.class]' -Doutrider.sockets=jdk
    test_stage breadth black_box "${story_options[@]}" -Dgroups=long -Doutrider.test.processes=2
}

# Builds what the stories of a long run start, and sets story_options.
prepare_stories() {
    local artefact=native
    [ "$EUID" = 0 ] || refuse "network namespaces and mounts need root: run as root to test this"
    set_up all
    stage build build package $NO_ANALYSIS
    stop_if_failed
    if [ "$jvm" = yes ]; then
        artefact=jvm
    elif ! is_current target/outrider src/main || ! compgen -G 'target/outrider_*.deb' >/dev/null; then
        need_graalvm
        stage image build_image
        stop_if_failed
    fi
    # The stories measure, so they run one at a time.
    story_options=("-Doutrider.artefact=$artefact" -Doutrider.test.processes=1 "-Doutrider.update-docs=$write")
}
