# shellcheck shell=bash
# This node's settings. Each comes from the first of: an option, node.env, the environment, detection on the host, a prompt, a default.
# Sourced by all scripts of the bundle.

KEYS=(DOMAIN ACME_EMAIL NODE NODE_ADDRESS NODES ACME_CA PROFILES OUTRIDER_BUILD OUTRIDER_IMAGE REDIS_PRIMARY REDIS_QUORUM LOKI_URL
    TRAEFIK_READ_TIMEOUT BOLABADEN_ETC BOLABADEN_STATE CERTIFICATES DISCOVERY REGISTRY DNS PUBLIC_ADDRESS TRAEFIK_CONTAINER DOCKER_ADDRESS
    ENTRY_POINTS ADDRESS_GUARD PUBLIC)
declare -A SETTINGS=()

for part in bundle yaml addresses certificates features options beside gateway entry-points renaming guard public; do
    # shellcheck source=/dev/null
    . "${BASH_SOURCE[0]%/*}/$part.sh"
done

default_of() { # KEY
    case $1 in
        NODE) node_name "$(hostname -f 2>/dev/null || hostname)" ;;
        NODE_ADDRESS) private_addresses | sed -n 1p ;;
        NODES) echo "${SETTINGS[NODE]}=${SETTINGS[NODE_ADDRESS]}" ;;
        DOMAIN) { hostname -f 2>/dev/null || true; } | sed -n 's/^[^.]*\.\(.*\..*\)/\1/p' ;;
        ACME_EMAIL) echo "admin@${SETTINGS[DOMAIN]}" ;;
        ACME_CA) echo https://acme-v02.api.letsencrypt.org/directory ;;
        CERTIFICATES) default_orderer ;;
        DISCOVERY) default_discovery ;;
        REGISTRY) default_registry ;;
        DNS) default_dns ;;
        PROFILES) echo edge ;;
        OUTRIDER_BUILD) echo auto ;;
        REDIS_PRIMARY) first_address ;;
        REDIS_QUORUM) echo $(($(node_count) / 2 + 1)) ;;
        LOKI_URL) echo http://127.0.0.1:3100/loki/api/v1/push ;;
        TRAEFIK_READ_TIMEOUT) echo 10m ;;
        DOCKER_ADDRESS) default_docker_address ;;
        ENTRY_POINTS) echo web,websecure ;;
        ADDRESS_GUARD) echo yes ;;
        BOLABADEN_ETC) echo /etc/bolabaden ;;
        BOLABADEN_STATE) echo /var/lib/bolabaden ;;
    esac
}

# Turns a host name into a node name within DOMAIN.
node_name() { # HOST NAME
    local name=${1,,}
    if [[ $name == *".${SETTINGS[DOMAIN],,}" ]]; then echo "$name"; else echo "${name%%.*}.${SETTINGS[DOMAIN],,}"; fi
}

# Succeeds if the owner has to give KEY, because it cannot be detected. With --root nothing is detected: the files are for another host.
must_be_known() { # KEY
    case $1 in
        DOMAIN) return 0 ;;
        ACME_EMAIL) ! is_beside ;;
        NODE) [ -n "${ROOT:-}" ] || [[ $(default_of NODE) == localhost.* ]] ;;
        NODE_ADDRESS) [ -n "${ROOT:-}" ] || [ "$(private_addresses | wc -l)" != 1 ] ;;
        *) return 1 ;;
    esac
}

explain() { # KEY
    case $1 in
        NODE) echo "this node's name, as in services.yaml" ;;
        NODE_ADDRESS) echo "the address at which the other nodes reach it, best in a private network" ;;
        NODES) echo "all nodes, as NAME=ADDRESS separated by blanks" ;;
        DOMAIN) echo "the domain of the services" ;;
        ACME_EMAIL) echo "your mail address for the certificate authority, whose terms you accept with it" ;;
        PROFILES) echo "what runs here: edge or beside, redis, observability or logs" ;;
        CERTIFICATES) echo "outrider or traefik" ;;
        DISCOVERY | ADDRESS_GUARD | PUBLIC) echo "yes or no" ;;
        ENTRY_POINTS) echo "the names of the entry points at ports 80 and 443, such as http,https" ;;
        REGISTRY) echo "peers or own" ;;
        DNS) echo "cloudflare or none" ;;
        PUBLIC_ADDRESS) echo "the address at which clients reach this node" ;;
        DOCKER_ADDRESS) echo "the IPv4 address that Docker gives the name host-gateway, or none" ;;
        OUTRIDER_IMAGE) echo "the name of a published image of outrider-edge" ;;
        OUTRIDER_BUILD) echo "auto, native or jvm" ;;
        TRAEFIK_READ_TIMEOUT) echo "a time above zero, such as 90s, 10m or 2h" ;;
        *) echo "see node.env.example" ;;
    esac
}

pattern_of() { # KEY
    case $1 in
        NODE | DOMAIN) echo '^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?$' ;;
        NODE_ADDRESS | REDIS_PRIMARY) echo '^[0-9A-Fa-f.:]+$' ;;
        NODES) echo '^[A-Za-z0-9.-]+=[0-9A-Fa-f.:]+( [A-Za-z0-9.-]+=[0-9A-Fa-f.:]+)*$' ;;
        ACME_EMAIL) echo '^[^@[:space:]"]+@[^@[:space:]"]+$' ;;
        PROFILES) echo '^(edge|beside|redis|observability|logs)( (edge|beside|redis|observability|logs))*$' ;;
        DOCKER_ADDRESS) echo '^(none|[0-9]{1,3}(\.[0-9]{1,3}){3})$' ;;
        TRAEFIK_CONTAINER) echo '^([A-Za-z0-9][A-Za-z0-9._-]*)?$' ;;
        CERTIFICATES) echo '^(outrider|traefik)$' ;;
        DISCOVERY | ADDRESS_GUARD) echo '^(yes|no)$' ;;
        ENTRY_POINTS) echo '^[A-Za-z][A-Za-z0-9_-]*,[A-Za-z][A-Za-z0-9_-]*$' ;;
        PUBLIC) echo '^(yes|no)?$' ;;
        REGISTRY) echo '^(peers|own)$' ;;
        DNS) echo '^(cloudflare|none)$' ;;
        PUBLIC_ADDRESS) echo '^[0-9A-Fa-f.:]*$' ;;
        OUTRIDER_IMAGE) echo '^([A-Za-z0-9][A-Za-z0-9._/:@-]*)?$' ;;
        OUTRIDER_BUILD) echo '^(auto|native|jvm)$' ;;
        REDIS_QUORUM) echo '^[1-9][0-9]?$' ;;
        TRAEFIK_READ_TIMEOUT) echo '^[1-9][0-9]{0,4}[smh]$' ;;
        ACME_CA | LOKI_URL) echo '^https?://[^[:space:]"]+$' ;;
        *) echo '^/[A-Za-z0-9._/-]+$' ;;
    esac
}

# Trims the text, and collapses each run of white space to one blank.
words() { # TEXT
    local all
    read -r -d '' -a all <<<"$1" || true
    echo "${all[*]}"
}

read_settings() { # FILE
    local line key value
    while IFS= read -r line || [ -n "$line" ]; do
        line=$(words "${line%$'\r'}")
        case $line in '' | '#'*) continue ;; esac
        key=${line%%=*} value=${line#*=}
        value=${value%\"} value=${value#\"}
        [[ " ${KEYS[*]} " == *" $key "* ]] || die "$1: unknown key '$key', expected one of: ${KEYS[*]}"
        SETTINGS[$key]=$(words "$value")
    done <"$1"
}

ask() { # KEY
    local key=$1 value default
    default=$(default_of "$key")
    read -r -p "$key, $(explain "$key")${default:+ [$default]}: " value || die "no answer for $key"
    words "${value:-$default}"
}

settle() { # FILE INPUT
    local key
    if [ -e "$1" ]; then read_settings "$1"; fi
    for key in "${!GIVEN[@]}"; do SETTINGS[$key]=${GIVEN[$key]}; done
    for key in "${KEYS[@]}"; do
        if [ -z "${SETTINGS[$key]:-}" ]; then
            if [ -n "${!key:-}" ]; then
                SETTINGS[$key]=$(words "${!key}")
            elif ! must_be_known "$key"; then
                SETTINGS[$key]=$(default_of "$key")
            elif [ "$2" = yes ]; then
                SETTINGS[$key]=$(ask "$key")
            else
                die "$key is not known ($(explain "$key")): give it with $(option_of "$key"), or write it into $1"
            fi
        fi
        [[ ${SETTINGS[$key]} =~ $(pattern_of "$key") ]] ||
            die "$key is '${SETTINGS[$key]}', which is not $(explain "$key")"
    done
    [[ " ${SETTINGS[NODES]} " == *" ${SETTINGS[NODE]}=${SETTINGS[NODE_ADDRESS]} "* ]] ||
        die "NODES lacks this node: it should have ${SETTINGS[NODE]}=${SETTINGS[NODE_ADDRESS]} among '${SETTINGS[NODES]}'"
}

has_profile() { [[ " ${SETTINGS[PROFILES]} " == *" $1 "* ]]; }

ships_logs() { has_profile observability || has_profile logs; }

node_count() { wc -w <<<"${SETTINGS[NODES]}"; }

# Formats an address for ADDRESS:PORT: an IPv6 address gets brackets.
before_port() { # ADDRESS
    if [[ $1 == *:* ]]; then echo "[$1]"; else echo "$1"; fi
}

# Succeeds if the other nodes send their lines to this node's Loki, which then needs its gate.
shares_loki() { has_profile observability && logs_go_to "${SETTINGS[NODE_ADDRESS]}" && [ "${SETTINGS[NODE_ADDRESS]}" != 127.0.0.1 ]; }

logs_go_to() { [[ ${SETTINGS[LOKI_URL]} == "http://$(before_port "$1"):3100/"* ]]; } # ADDRESS

first_address() {
    local first=${SETTINGS[NODES]%% *}
    echo "${first##*=}"
}

# peers_token and redis_password are the same on all nodes. The first node of NODES generates them, and the others get copies.
makes_shared_secrets() { [ "$(first_address)" = "${SETTINGS[NODE_ADDRESS]}" ]; }
