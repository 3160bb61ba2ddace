# shellcheck shell=bash
# The files that uninstall.sh removes: those that the scripts wrote, known by their names, and those that the node's programs wrote, known
# by their users. A directory goes only when it is empty. Sourced by uninstall.sh, which sets ETC and STATE.

DATA=(redis prometheus loki grafana)

files_of_user() { find -H "$1" -mindepth 1 ! -type d \( -uid "$2" -o -type s \) 2>/dev/null || true; } # DIRECTORY USER

# Prints the paths in ETC, relative to it, that hold the fleet's secrets or keys.
made_secrets() {
    printf 'secrets/%s\n' peers_token redis_password cf_api_token api_token status_token
    printf '%s\n' prometheus/status_token alloy/logs_token
    printf '%s\n' traefik/dynamic/bolabaden{,-api}.yaml haproxy/conf.d/outrider.cfg
    find -H traefik/dynamic "${OUTRIDERS_FILES[@]}" ! -type d 2>/dev/null || true
    { files_of_user traefik/dynamic 65532 && files_of_user haproxy/conf.d 65532; } | grep -E '/\.?(outrider|bolabaden)' || true
}

# Prints the other paths that were made in ETC. `outrider node add` lists what it has brought in .brought.
made_settings() {
    local file
    printf '%s\n' node.env .env compose.hosts.yaml watcher.yaml closed-ports ca.pem ssh-targets .brought secrets/grafana_password registry/services.yaml \
        traefik/{traefik.yml,default.pem,dynamic/certificates.yaml} haproxy/base.cfg docker-filter/haproxy.cfg loki/loki.yaml \
        prometheus/{scrape-file-sd,outrider.rules,outrider-targets}.yml alloy/outrider.alloy {loki,alloy}/haproxy.cfg \
        grafana/provisioning/{dashboards,datasources}/outrider.yaml
    for file in "$HERE"/grafana/*.json; do echo "grafana/dashboards/${file##*/}"; done
    for file in services.yaml services.d; do
        if [ "$(readlink $file)" = registry/$file ] || { [ ! -L $file ] && is_marked $file; }; then echo $file; fi
    done
    if [ "$(cat distribution.yaml 2>/dev/null)" = "method: peers" ]; then echo distribution.yaml; fi
    files_of_user registry 65532
    files_of_user traefik/dynamic 65532
    files_of_user haproxy/conf.d 65532
    cat .brought 2>/dev/null || true
}

# Succeeds if the node has used that directory of STATE. In a directory that it shares, the owner's own Grafana may use the name.
is_used() { # NAME
    if is_dedicated "$STATE"; then return; fi
    case $1 in
        redis | sentinel) has_profile redis || is_marked "$STATE/$1/$1.conf" ;;
        prometheus | loki | grafana) has_profile observability ;;
        alloy) ships_logs ;;
    esac
}

put_aside() {
    local name
    install -d -m 700 "$KEPT" "$KEPT/etc"
    (
        cd "$ETC" || exit
        made_settings | grep -vxFf <(made_secrets) | sort -u | while read -r name; do
            if exists "$name"; then cp -a --parents "$name" "$KEPT/etc"; fi
        done
    )
    for name in "${DATA[@]}"; do
        if ! is_used "$name"; then continue; fi
        # redis.conf is not kept, because it contains the fleet's Redis password.
        if [ "$name" = redis ]; then rm -f "$STATE/redis/redis.conf"; fi
        if [ -z "$(ls -A "$STATE/$name" 2>/dev/null)" ]; then continue; fi
        # The install of uutils refuses an owner without an account.
        install -d -m 750 "$KEPT/$name"
        chown "${USER_OF[$name]}:${USER_OF[$name]}" "$KEPT/$name"
        find -H "$STATE/$name" -mindepth 1 -maxdepth 1 -exec mv -t "$KEPT/$name" {} +
    done
}

remove_empty() { rmdir "$@" 2>/dev/null || true; } # DIRECTORY...

remove_users_files() { # DIRECTORY USER
    files_of_user "$1" "$2" | xargs -r -d '\n' rm -f --
    find -H "$1" -mindepth 1 -type d -uid "$2" -empty -delete 2>/dev/null || true
}

remove_state() {
    local name
    remove_users_files "$STATE/haproxy-run" "${USER_OF[outrider]}"
    for name in "${!USER_OF[@]}"; do
        if is_used "$name"; then remove_users_files "$STATE/$name" "${USER_OF[$name]}"; fi
        remove_empty "$STATE/$name"
    done
    # A node whose certificates Outrider orders by now still has the file of its former resolver.
    if has_resolver || { is_dedicated "$STATE" && grep -qs '"cloudflare":' "$STATE/traefik/acme.json"; }; then
        rm -f "$STATE/traefik/acme.json"
    fi
    rm -rf "$STATE/traefik/outrider-tmp" "$STATE"/made/{editions,history,loaded} "$STATE"/.trial{,.next,.log}
    rm -f "$STATE"/made/{traefik.yml,certificates.yaml,base.cfg}{,.sha256} "$STATE/made/entry-points" "$STATE"/.{unfinished,restored}
    remove_empty "$STATE/traefik" "$STATE/made"
    if [ "$PURGE" = no ]; then return; fi
    for name in "$STATE"/kept-*; do
        if [[ $name =~ /kept-[0-9]{8}-[0-9]{6}$ ]] && [ -e "$name/etc/node.env" ]; then rm -rf "$name"; fi
    done
}

# Leaves node.env, with which an interrupted run can be repeated.
remove_settings() (
    local made name
    cd "$ETC" || exit
    made=$(made_secrets && made_settings)
    grep -vx node.env <<<"$made" | xargs -d '\n' rm -f --
    for name in registry traefik/dynamic haproxy/conf.d; do remove_users_files $name 65532; done
    find secrets/registry -type d -empty -delete 2>/dev/null || true
    remove_empty secrets registry traefik/{dynamic,plugins-local} haproxy/conf.d grafana/provisioning/{dashboards,datasources} \
        grafana/{provisioning,dashboards} "${ETC_DIRECTORIES[@]}"
)

# Prints what stays of the node's directories. In a directory that the node shares, it names only the entries that the node used.
owners_files() {
    local name
    if is_dedicated "$ETC"; then
        find -H "$ETC" -mindepth 1 -path "$ETC/beside" -prune -o ! -type d -print 2>/dev/null || true
    else
        for name in secrets registry "${ETC_DIRECTORIES[@]}"; do
            if exists "$ETC/$name"; then echo "$ETC/$name"; fi
        done
    fi
    for name in traefik made "${!USER_OF[@]}"; do
        if exists "$STATE/$name"; then echo "$STATE/$name"; fi
    done
}
