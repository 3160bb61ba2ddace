# shellcheck shell=bash
# The options that set a key of node.env, and writing them there. Sourced by settings.sh.

declare -A GIVEN=()
declare -A KEY_OF_OPTION=(
    [--domain]=DOMAIN [--email]=ACME_EMAIL [--name]=NODE [--address]=NODE_ADDRESS [--public-address]=PUBLIC_ADDRESS
    [--nodes]=NODES [--profiles]=PROFILES [--build]=OUTRIDER_BUILD [--image]=OUTRIDER_IMAGE [--authority]=ACME_CA
    [--container]=TRAEFIK_CONTAINER [--entry-points]=ENTRY_POINTS
)

# Notes `--domain example.org` or `--set DOMAIN=example.org`. Returns 1 for any other option.
take_option() { # OPTION [VALUE]
    local key=${KEY_OF_OPTION[$1]:-} value=${2:-}
    if [ -z "$key" ] && [ "$1" != --set ]; then return 1; fi
    [ $# -ge 2 ] || die "$1 wants a value; see --help"
    if [ "$1" = --set ]; then key=${value%%=*} value=${value#*=}; fi
    [[ " ${KEYS[*]} " == *" $key "* ]] || die "--set: unknown key '$key', expected one of: ${KEYS[*]}"
    GIVEN[$key]=$(words "$value")
}

# Prints the command-line option that sets KEY.
option_of() { # KEY
    local option
    for option in "${!KEY_OF_OPTION[@]}"; do
        if [ "${KEY_OF_OPTION[$option]}" = "$1" ]; then echo "$option"; fi
    done
}

# Prints a new node.env. Most defaults are left out, so that derived values such as the quorum keep following the other keys.
new_node_env() {
    local key
    echo "# This node; see node.env.example beside bootstrap.sh, which wrote this. After a change run bootstrap.sh."
    for key in "${KEYS[@]}"; do
        if is_always_written "$key" || [ "${SETTINGS[$key]}" != "$(default_of "$key")" ]; then
            printf '%s="%s"\n' "$key" "${SETTINGS[$key]}"
        fi
    done
}

is_always_written() { [[ $1 =~ ^(DOMAIN|ACME_EMAIL|NODE|NODE_ADDRESS|NODES|PROFILES|CERTIFICATES|DISCOVERY|REGISTRY|DNS)$ ]]; } # KEY

# The owner's node.env with the values of the options. All other lines stay.
node_env_with_options() { # FILE
    local line key
    local -A written=()
    while IFS= read -r line || [ -n "$line" ]; do
        key=$(words "${line%%=*}")
        if [[ $key =~ ^[A-Z_]+$ ]] && [ -n "${GIVEN[$key]+any}" ]; then
            line="$key=\"${GIVEN[$key]}\""
            written[$key]=yes
        fi
        printf '%s\n' "$line"
    done <"$1"
    for key in "${KEYS[@]}"; do
        if [ -n "${GIVEN[$key]+any}" ] && [ -z "${written[$key]:-}" ]; then printf '%s="%s"\n' "$key" "${GIVEN[$key]}"; fi
    done
}

make_node_env() {
    local file=${SETTINGS[BOLABADEN_ETC]}/node.env
    if [ -e "$ROOT$file" ] && [ ${#GIVEN[@]} -gt 0 ]; then
        node_env_with_options "$ROOT$file" | put 0644 0:0 "$file"
    else
        new_node_env | put_once 0644 0:0 "$file"
    fi
}
