# shellcheck shell=bash
# What the owner's YAML files say. Outrider reads them, since it knows all of YAML's spellings. Sourced by settings.sh.

# Succeeds if the Outrider of these scripts can be run. During an upgrade, the running container is of the former version.
has_outrider() { if [ -n "$ROOT" ]; then command -v "${OUTRIDER:-}" >/dev/null; else is_built; fi; }

# Runs a command of Outrider that needs nothing but standard input. With --root there is no image, and OUTRIDER may name an executable.
outrider_alone() { # ARGUMENT...
    if [ -n "$ROOT" ]; then
        "${OUTRIDER:-false}" "$@"
    else
        docker run --rm -i --network none --pull never --read-only --tmpfs /tmp --cap-drop ALL --no-healthcheck \
            --label traefik.enable=false "$(edge_image)" "$@"
    fi
}

# Runs a step of Outrider's on the copies in a directory. It runs as this user, because they may have secrets.
outrider_on() { # DIRECTORY STEP ARGUMENT...
    if [ -n "$ROOT" ]; then
        "${OUTRIDER:-false}" node "${@:2}"
    else
        docker run --rm --network none --pull never --read-only --tmpfs /tmp --no-healthcheck --label traefik.enable=false \
            --user "$EUID:$(id -g)" --security-opt label=disable -v "$1:$1" "$(edge_image)" node "${@:2}"
    fi </dev/null
}

# Prints a line such as `api: listen: 10.8.0.1:9180` for each key. The running container answers faster than a new one.
parsed_keys() { # FILE
    if [ -z "$ROOT" ] && docker exec -i bolabaden-outrider-1 outrider node keys <"$1" 2>/dev/null; then return; fi
    outrider_alone node keys <"$1" 2>/dev/null
}

# Where no Outrider runs and this version's image is not built yet, the text without its comments has to do. The installer's own spelling
# is the same, and the defaults of a stopped node depend on it.
keys_of() { parsed_keys "$1" || sed 's/^#.*//; s/[[:space:]]#.*//' "$1"; } # FILE

say_if_unparsed() { # FILE
    if [ -s "$1" ] && ! parsed_keys "$1" >/dev/null; then
        say "no Outrider can read $1 now, so this plan misses the keys that you have spelled otherwise than the installer"
    fi
}

# Each file's text when it was last read, and its keys.
declare -A YAML_TEXT=() YAML_KEYS=()

read_yaml() { # FILE
    local text=''
    # A variable takes no NUL, of which UTF-16 is full.
    if [ -f "$1" ] && [ -r "$1" ]; then text=$(tr -d '\0' <"$1"); fi
    if [ "$text" = "${YAML_TEXT[$1]:-}" ]; then return; fi
    YAML_TEXT[$1]=$text
    YAML_KEYS[$1]=$([ -z "$text" ] || keys_of "$1")
}

yaml_has() { # FILE ARGUMENT OF GREP...
    read_yaml "$1"
    grep -q "${@:2}" <<<"${YAML_KEYS[$1]:-}"
}

watcher_has() { yaml_has "$(etc_so_far)/watcher.yaml" -E "$1"; } # PATTERN
