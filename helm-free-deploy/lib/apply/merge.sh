# shellcheck shell=bash disable=SC2153 # begin_work sets WORK
# Three-way merges of two nodes' edits, on top of the installer's merge. Each function takes three paths, prints the result, and fails on a
# conflict. A missing file is a version too. Sourced by apply.sh and node.sh.

merge_one_sided() { # THEIRS BASE OURS
    local result=$3
    if is_same "$2" "$3"; then result=$1; elif ! is_same "$1" "$2" && ! is_same "$1" "$3"; then return 1; fi
    if [ -e "$result" ]; then cat "$result"; fi
}

merge_lines() { # THEIRS BASE OURS
    local work
    if merge_one_sided "$@"; then return; fi
    [[ -e $1 && -e $2 && -e $3 ]] && work=$(mktemp -d -p "$WORK") &&
        cp "$1" "$work/yours" && cp "$2" "$work/made" && cp "$3" "$work/next" && merge_versions "$work" && cat "$work/joined"
}

# Writes each top-level key of a YAML file to a file of its name, and the comments above it to NAME.above. Prints these names in order.
split_sections() { # PATH NEW DIRECTORY
    mkdir -p "$2"
    awk -v directory="$2" '
        function write(name, text) { if (!seen[name]++) print name; printf "%s", text >(directory "/" name) }
        /^(#|---|[ \t\r]*$)/ { held = held $0 "\n"; next }
        /^[^ \t}\]-]/ || key == "" {
            key = $0; sub(/:.*/, "", key); gsub(/[^A-Za-z0-9_-]/, "", key); key = key ".key"
            write(key ".above", held); held = ""
        }
        { write(key, held $0 "\n"); held = "" }
        END { if (held != "") write("end.above", held) }' "$1"
}

# Merges each top-level key by itself, because two owners append their keys in any order. Comments between the keys never conflict.
merge_yaml() { # THEIRS BASE OURS
    local work name
    work=$(mktemp -d -p "$WORK")
    split_sections "$2" "$work/base" >/dev/null
    for name in $({ split_sections "$3" "$work/ours" && split_sections "$1" "$work/theirs"; } | awk '!seen[$0]++'); do
        if merge_lines "$work"/{theirs,base,ours}/"$name"; then continue; fi
        [[ $name == *.above ]] || return 1
        if [ -e "$work/theirs/$name" ]; then cat "$work/theirs/$name"; fi
    done
}

merge_file() { # THEIRS BASE OURS
    if merge_one_sided "$@"; then return; fi
    if [[ $1 == *.y?(a)ml && -e $1 && -e $2 && -e $3 ]] && ! grep -q '{{' "$@"; then merge_yaml "$@"; else merge_lines "$@"; fi
}

without_section() { awk -v key="$1:" '/^[^ \t#}]/ { inside = index($0, key) == 1 } !inside || /^#/'; } # KEY
