# shellcheck shell=bash
# What the scripts say. Sourced by all of them.

PROGRAM=$(basename "$0" .sh)
FAILED=0 STEP=0

say() { echo "$PROGRAM: $*"; }
step() { say "  $((++STEP)). $1"; }
ok() { say "ok: $*"; }
warn() { echo "$PROGRAM: WARNING: $*" >&2; }
die() {
    echo "$PROGRAM: $*" >&2
    exit 2
}

# Reports and counts a failed check. WHAT is the problem; REMEDY is the command that fixes it, ready to be copied.
fail() { # WHAT REMEDY
    echo "$PROGRAM: FAILED: $1" >&2
    echo "    to fix it: $2" >&2
    FAILED=$((FAILED + 1))
}

end_if_failed() {
    if [ "$FAILED" -eq 0 ]; then return; fi
    say "nothing was changed: fix what FAILED, and run this again"
    exit 1
}

step_failed() { # WHAT [REMEDY]
    fail "$1, see above" "${2:-run this again; it finishes what it began}"
    exit 1
}

# Runs a step, and ends the script with that fault at the step's first failed command. Write this in place of `step || fail`, and never in
# a condition: bash turns `set -e` off for all that it runs there.
must() { # FAULT COMMAND...
    local STEP_FAULT=$1 FAILED_BEFORE_STEP=$FAILED
    set -E
    trap end_step ERR
    "${@:2}"
    trap - ERR
    set +E
}

# A subshell leaves the report to its parent, and a step may have reported its fault itself.
end_step() {
    if [ "$BASH_SUBSHELL" -gt 0 ]; then return; fi
    if [ "$FAILED" -gt "$FAILED_BEFORE_STEP" ]; then exit 1; fi
    step_failed "$STEP_FAULT"
}

# Prints the comment at the head of a script.
usage() { sed -n '2,/^[^#]/s/^# \{0,1\}//p' "$1"; } # SCRIPT
