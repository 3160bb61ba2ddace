# Sourced by the scripts: reads the list .ci/programs, and makes the tests' PATH of it.
# shellcheck shell=bash

PROGRAM_LIST=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../programs

# Prints PACKAGE:PROGRAM for each program of that level and of the levels above it.
listed_programs() { # LEVEL
    awk -v level="$1" '
        /^#/ || NF == 0 { next }
        $1 == level { reached = 1 }
        reached && $1 != level { exit }
        { for (i = 3; i <= NF; i++) print $2 ":" $i }' "$PROGRAM_LIST"
}

# Fills a new directory with links to those programs. The system's own come first: the shims of version managers need the whole PATH.
link_programs() { # LEVEL DIRECTORY
    local entry found=() program
    while read -r entry; do
        if [[ ${entry#*:} != /* ]] && program=$(PATH=/usr/bin:/usr/sbin:/bin:/sbin:$PATH type -P "${entry#*:}"); then found+=("$program"); fi
    done < <(listed_programs "$1")
    mkdir -m 755 "$2"
    ln -s "${found[@]}" "$2"
}

# Runs a command with only the programs of that level on its PATH. The links lie outside the clone, because some tests
# start programs as another user.
with_programs() ( # LEVEL COMMAND...
    links=$(mktemp -d /tmp/outrider-programs.XXXXXX) || exit
    trap 'rm -r "$links"' EXIT
    chmod 755 "$links" && link_programs "$1" "$links/bin" || exit
    env PATH="$links/bin" OUTRIDER_PROGRAMS="$links/bin" "${@:2}"
)
