# shellcheck shell=bash
# What this node is: node.env first, then the environment, then a question, then a default. Sourced by bootstrap.sh and upgrade.sh.

KEYS=(NODE NODE_ADDRESS NODES DOMAIN ACME_EMAIL ACME_CA PROFILES OUTRIDER_BUILD REDIS_PRIMARY REDIS_QUORUM LOKI_URL
    TRAEFIK_READ_TIMEOUT BOLABADEN_ETC BOLABADEN_STATE CERTIFICATES)
declare -A SETTINGS=()

# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/certificates.sh"

default_of() { # KEY
    case $1 in
        NODE) hostname -f 2>/dev/null || true ;;
        NODE_ADDRESS) private_address ;;
        NODES) echo "${SETTINGS[NODE]}=${SETTINGS[NODE_ADDRESS]}" ;;
        DOMAIN) echo "${SETTINGS[NODE]#*.}" ;;
        ACME_EMAIL) echo "admin@${SETTINGS[DOMAIN]}" ;;
        ACME_CA) echo https://acme-v02.api.letsencrypt.org/directory ;;
        CERTIFICATES) default_orderer ;;
        PROFILES) echo edge ;;
        OUTRIDER_BUILD) echo native ;;
        REDIS_PRIMARY) first_address ;;
        REDIS_QUORUM) echo $(($(node_count) / 2 + 1)) ;;
        LOKI_URL) echo http://127.0.0.1:3100/loki/api/v1/push ;;
        TRAEFIK_READ_TIMEOUT) echo 10m ;;
        BOLABADEN_ETC) echo /etc/bolabaden ;;
        BOLABADEN_STATE) echo /var/lib/bolabaden ;;
    esac
}

# The first private address that is not Docker's own, as a suggestion.
private_address() {
    ip -o -4 addr show scope global 2>/dev/null | awk '$2 !~ /^(docker|br-|veth)/ { sub("/.*", "", $4); print $4 }' |
        grep -E '^(10|192\.168|172\.(1[6-9]|2[0-9]|3[01])|100)\.' | head -n 1 || true
}

# Those that only the operator knows; the others have a good default.
must_be_known() { case $1 in NODE | NODE_ADDRESS | ACME_EMAIL | DOMAIN) return 0 ;; *) return 1 ;; esac }
worth_a_question() { case $1 in NODES | PROFILES) return 0 ;; *) must_be_known "$1" ;; esac }

explain() { # KEY
    case $1 in
        NODE) echo "this node's name, as in services.yaml" ;;
        NODE_ADDRESS) echo "its private address, at which the other nodes reach it" ;;
        NODES) echo "all nodes, as NAME=ADDRESS separated by blanks" ;;
        DOMAIN) echo "the domain of the services" ;;
        ACME_EMAIL) echo "whom the certificate authority writes to" ;;
        PROFILES) echo "what runs here: edge, redis, observability" ;;
        CERTIFICATES) echo "outrider or traefik" ;;
        OUTRIDER_BUILD) echo "native or jvm" ;;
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
        PROFILES) echo '^(edge|redis|observability)( (edge|redis|observability))*$' ;;
        CERTIFICATES) echo '^(outrider|traefik)$' ;;
        OUTRIDER_BUILD) echo '^(native|jvm)$' ;;
        REDIS_QUORUM) echo '^[1-9][0-9]?$' ;;
        TRAEFIK_READ_TIMEOUT) echo '^[1-9][0-9]{0,4}[smh]$' ;;
        ACME_CA | LOKI_URL) echo '^https?://[^[:space:]"]+$' ;;
        *) echo '^/[A-Za-z0-9._/-]+$' ;;
    esac
}

# One blank between words and none around them, whatever was typed.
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
    for key in "${KEYS[@]}"; do
        if [ -z "${SETTINGS[$key]:-}" ]; then
            if [ -n "${!key:-}" ]; then
                SETTINGS[$key]=$(words "${!key}")
            elif [ "$2" = yes ] && worth_a_question "$key"; then
                SETTINGS[$key]=$(ask "$key")
            elif must_be_known "$key"; then
                die "$key is not known ($(explain "$key")): write it into $1, or set it in the environment"
            else
                SETTINGS[$key]=$(default_of "$key")
            fi
        fi
        [[ ${SETTINGS[$key]} =~ $(pattern_of "$key") ]] ||
            die "$key is '${SETTINGS[$key]}', which is not $(explain "$key")"
    done
    [[ " ${SETTINGS[NODES]} " == *" ${SETTINGS[NODE]}=${SETTINGS[NODE_ADDRESS]} "* ]] ||
        die "NODES lacks this node: it should have ${SETTINGS[NODE]}=${SETTINGS[NODE_ADDRESS]} among '${SETTINGS[NODES]}'"
}

has_profile() { [[ " ${SETTINGS[PROFILES]} " == *" $1 "* ]]; }

node_count() { wc -w <<<"${SETTINGS[NODES]}"; }

# An address as it stands before a port.
before_port() { # ADDRESS
    if [[ $1 == *:* ]]; then echo "[$1]"; else echo "$1"; fi
}

# Loki has no login, so it leaves the loopback only on the node to which LOKI_URL sends the log lines.
loki_address() {
    local own=${SETTINGS[NODE_ADDRESS]}
    if [[ ${SETTINGS[LOKI_URL]} == "http://$(before_port "$own"):3100/"* ]]; then echo "$own"; else echo 127.0.0.1; fi
}

loki_host() { before_port "$(loki_address)"; }

first_address() { sed 's/ .*//; s/.*=//' <<<"${SETTINGS[NODES]}"; }
