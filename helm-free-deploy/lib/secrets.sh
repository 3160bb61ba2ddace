# shellcheck shell=bash
# The node's secrets. Each is a file that is created once, or that follows from another one. Sourced by bootstrap.sh and node.sh.

# Prints a secret, or nothing if its file cannot be read, as in a dry run on a fresh host.
secret() { # NAME
    local file=$ROOT${SETTINGS[BOLABADEN_ETC]}/secrets/$1
    if [ -r "$file" ]; then head -n 1 "$file"; fi
}

random() { od -An -N24 -tx1 /dev/urandom | tr -d ' \n'; }

copy_command() {
    local directory=${SETTINGS[BOLABADEN_ETC]}/secrets
    echo "sudo mkdir -p $directory && sudo scp root@$(first_address):$directory/{peers_token,redis_password} $directory/"
}

know_shared_secrets() { # INPUT
    local name variable
    if makes_shared_secrets; then return; fi
    for name in redis_password peers_token; do
        variable=${name^^}
        if [ -n "$(secret "$name")" ] || [ -n "${!variable:-}" ]; then continue; fi
        if [ "$name" = peers_token ] && [ -e "$ROOT${SETTINGS[BOLABADEN_ETC]}/watcher.yaml" ]; then continue; fi
        if [ "$name" = redis_password ] && ! has_profile redis; then continue; fi
        if [ "$1" = yes ]; then
            read -r -s -p "$variable, as in ${SETTINGS[BOLABADEN_ETC]}/secrets/$name on $(first_address): " "${variable?}" || die "no answer"
            echo
        fi
        if [ -n "${!variable:-}" ]; then continue; fi
        if [ "$name" = redis_password ]; then die "the password of Redis is not known; copy it from the first node: $(copy_command)"; fi
        warn "no $name, so this node and the others do not hear each other. To copy it from the first node: $(copy_command)"
    done
}

# Prints GIVEN. If that is empty, the first node generates a random secret.
shared_secret() { # GIVEN
    if [ -n "$1" ]; then
        printf '%s' "$1"
    elif makes_shared_secrets; then
        random
    fi
}

# Prints the fleet's token for that purpose. It follows from peers_token, so all nodes have the same one without passing it on, also after
# a restore. A node without peers_token has tokens of its own. Prints nothing if the secrets cannot be read.
fleet_token() { # PURPOSE
    local source
    source=$(secret peers_token | tr -d '[:space:]')
    source=${source:-$(secret api_token)}
    if [ -n "$source" ]; then printf 'outrider %s token of %s' "$1" "$source" | sha256sum | cut -c 1-48; fi
}

# A token that is not known, as in a dry run, leaves an existing file alone.
put_token() { # MODE OWNER PATH TOKEN
    if [ -n "$4" ]; then put "${@:1:3}" <<<"$4"; else put_once "${@:1:3}" </dev/null; fi
}

make_status_token() { put_token 0640 0:65532 "${SETTINGS[BOLABADEN_ETC]}/secrets/status_token" "$(fleet_token status)"; }

make_logs_token() { put_token 0600 0:0 "${SETTINGS[BOLABADEN_ETC]}/alloy/logs_token" "$(fleet_token logs)"; }

make_secrets() {
    local secrets=${SETTINGS[BOLABADEN_ETC]}/secrets name
    directory 0751 0:0 "$secrets"
    # Holds the secrets that services.yaml may refer to. Outrider reads them, and only root writes them.
    directory 0750 0:65532 "$secrets/registry"
    # Each file has the group of the program that reads it: 65532 for Outrider and Redis' health check, 472 for Grafana.
    random | put_once 0640 0:65532 "$secrets/api_token"
    random | put_once 0640 0:472 "$secrets/grafana_password"
    if keeps_record; then
        printf '%s\n' "${CF_DNS_API_TOKEN:-}" | put_unless_filled 0440 0:65532 "$secrets/cf_api_token"
    else
        printf '%s\n' "${CF_DNS_API_TOKEN:-}" | put_unless_filled 0400 0:0 "$secrets/cf_api_token"
    fi
    if ! writing && [ -n "${CF_DNS_API_TOKEN:-}" ] && [ -n "$(secret cf_api_token)" ] && [ "$(secret cf_api_token)" != "$CF_DNS_API_TOKEN" ]; then
        warn "$ROOT$secrets/cf_api_token has another token than CF_DNS_API_TOKEN, and keeps it. To change it, remove the file and run this again"
    fi
    shared_secret "${REDIS_PASSWORD:-}" | put_unless_filled 0640 0:65532 "$secrets/redis_password"
    if [ -n "${PEERS_TOKEN:-}" ] || makes_shared_secrets || [ -e "$ROOT$secrets/peers_token" ]; then
        shared_secret "${PEERS_TOKEN:-}" | put_unless_filled 0640 0:65532 "$secrets/peers_token"
    fi
    make_status_token
    if has_profile edge && ! outrider_orders && [ -z "${CF_DNS_API_TOKEN:-}" ] && ! writing && ! has_dns_token; then
        warn "no token of Cloudflare for the DNS of ${SETTINGS[DOMAIN]}, so Traefik gets no certificate: sudo CF_DNS_API_TOKEN=your-token $HERE/bootstrap.sh"
    fi
}

# Like put_once, but replaces a file that is empty or has only a newline. It tests the size, which needs no permission to read the file.
put_unless_filled() { # MODE OWNER PATH
    if [ -e "$ROOT$3" ] && [ "$(stat -c %s "$ROOT$3")" -gt 1 ]; then put_once "$@"; else put "$@"; fi
}
