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
    echo "    to mend it: $2" >&2
    FAILED=$((FAILED + 1))
}

# Prints the comment at the head of a script.
usage() { sed -n '2,/^[^#]/s/^# \{0,1\}//p' "$1"; } # SCRIPT
