# shellcheck shell=bash
# Writes a node's new address into the files that bootstrap.sh writes only once. Sourced by node.sh and restore.sh.

has_address() { ip -o addr show | awk '{ sub("/.*", "", $4); print $4 }' | grep -ixF -- "$1" >/dev/null; } # ADDRESS

same_family() { [[ $1 == *:* && $2 == *:* || $1 != *:* && $2 != *:* ]]; } # ADDRESS ADDRESS

check_family() { # FORMER NEW
    if ! same_family "$1" "$2"; then
        die "nothing was changed: the node has $1, expected a new address of the same IP version and not $2"
    fi
}

# Prints a list of NAME=ADDRESS in which that node has that address.
with_address() { # NODES NAME ADDRESS
    local node all=()
    for node in $1; do
        if [ "${node%%=*}" = "$2" ]; then node=$2=$3; fi
        all+=("$node")
    done
    echo "${all[*]}"
}

# Gives each key of node.env that may name any node's address the new one, as an option would.
follow_address() { # FORMER NEW
    local former_loki
    former_loki=//$(before_port "$1"):
    if [[ ${SETTINGS[LOKI_URL]} == *"$former_loki"* ]]; then GIVEN[LOKI_URL]=${SETTINGS[LOKI_URL]/"$former_loki"/"//$(before_port "$2"):"}; fi
    if [ "${SETTINGS[PUBLIC_ADDRESS]}" = "$1" ]; then GIVEN[PUBLIC_ADDRESS]=${GIVEN[PUBLIC_ADDRESS]:-$2}; fi
    if [ "${SETTINGS[REDIS_PRIMARY]}" = "$1" ] && [ "$1" != "$(first_address)" ]; then GIVEN[REDIS_PRIMARY]=${GIVEN[REDIS_PRIMARY]:-$2}; fi
}

# Replaces a file by what a filter makes of it. The file keeps its owner and mode, and stays as it is if the filter fails.
rewrite() { # FILE FILTER...
    local file
    file=$(readlink -f "$1")
    cp -p "$file" "$file.next"
    if ! "${@:2}" <"$file" >"$file.next"; then
        rm "$file.next"
        echo "$PROGRAM: $1 cannot be rewritten" >&2
        return 1
    fi
    mv "$file.next" "$file"
}

readdress_yaml() { rewrite "$1" outrider_alone node readdress "$2" "$3"; } # FILE FORMER NEW

# Filters redis.conf or sentinel.conf. The Sentinel keeps its id, by which the others know it at the new address, and finds them anew.
with_redis_address() { # FORMER NEW PRIMARY
    awk -v former="$1" -v new="$2" -v primary="$3" '
        $1 == "bind" || $1 == "replica-announce-ip" || $2 == "announce-ip" {
            for (i = 2; i <= NF; i++) if ($i == former || $i == "\"" former "\"") $i = new
        }
        $1 == "sentinel" && $2 == "monitor" && $3 == "redis-main" { $4 = primary; sentinel = 1 }
        $1 == "replicaof" || ($1 == "sentinel" && $2 ~ /^known-/ && $3 == "redis-main") { next }
        { print }
        END { if (!sentinel && primary != new) print "replicaof " primary " 6380" }'
}

readdress_redis() { # STATE DIRECTORY FORMER NEW PRIMARY
    rewrite "$1/sentinel/sentinel.conf" with_redis_address "${@:2}"
    rewrite "$1/redis/redis.conf" with_redis_address "${@:2}"
}

# Filters redis.conf or sentinel.conf, which have a password in quotes, bare, or as its hash.
with_redis_password() { # FORMER NEW
    local line former new quoted
    former=$(printf %s "$1" | sha256sum) new=$(printf %s "$2" | sha256sum)
    quoted=${2//\\/\\\\} quoted=${quoted//\"/\\\"}
    while IFS= read -r line; do
        if [[ $line =~ ^(requirepass|masterauth|sentinel\ sentinel-pass|sentinel\ auth-pass\ redis-main)\ (.*) ]] &&
            [ "${BASH_REMATCH[2]//[\"\\]/}" = "${1//[\"\\]/}" ]; then
            line="${BASH_REMATCH[1]} \"$quoted\""
        fi
        printf '%s\n' "${line/" #${former:0:64}"/" #${new:0:64}"}"
    done
}

# The fleet may have changed Redis' password since the backup, as after a theft.
follow_redis_password() { # STATE DIRECTORY FORMER PASSWORD'S FILE NEW PASSWORD'S FILE
    local file
    for file in redis/redis sentinel/sentinel; do
        rewrite "$1/$file.conf" with_redis_password "$(head -n 1 "$2")" "$(head -n 1 "$3")"
    done
}
