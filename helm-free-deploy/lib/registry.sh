# shellcheck shell=bash
# Writes the first services.yaml, and reports what is missing from the files that are written only once. Sourced by bootstrap.sh.

registry_nodes() { # NODE=ADDRESS...
    local node
    echo "nodes:"
    for node in "$@"; do echo "  ${node%%=*}: {address: ${node#*=}}"; done
}

registry_redis() {
    local node sentinels=''
    for node in ${SETTINGS[NODES]}; do sentinels+="${sentinels:+, }\"$(before_port "${node#*=}"):26379\""; done
    cat <<END
tcp:
  redis-main:
    port: 6379
    sentinel:
      master: redis-main
      sentinels: [$sentinels]
      password-file: /run/secrets/redis_password
    backends:
END
    for node in ${SETTINGS[NODES]}; do echo "      - {host: ${node%%=*}, port: 6380}"; done
}

registry() {
    echo "# What runs where; the same file on every node. bootstrap.sh wrote this beginning once, the rest is yours: docs/reference/services.md."
    echo "version: 1"
    # shellcheck disable=SC2086 # one word a node
    registry_nodes ${SETTINGS[NODES]}
    if has_profile redis; then registry_redis; fi
}

# An existing registry keeps its content, owner and mode: it is the user's, and rsync or Syncthing may write it.
make_registry() {
    local etc=${SETTINGS[BOLABADEN_ETC]}
    if ! registry_travels; then
        if [ ! -e "$ROOT$etc/services.yaml" ]; then registry | put 0644 0:0 "$etc/services.yaml"; fi
        return
    fi
    if [ ! -e "$ROOT$etc/registry/services.yaml" ]; then
        if [ -f "$ROOT$etc/services.yaml" ]; then copy_registry; else registry | put 0644 65532:65532 "$etc/registry/services.yaml"; fi
    fi
    echo "method: peers" | put_once 0644 0:0 "$etc/distribution.yaml"
}

# Copies an existing node's services.yaml and services.d into registry/. Outrider reads the originals until watcher.yaml names the copy.
copy_registry() {
    local etc=$ROOT${SETTINGS[BOLABADEN_ETC]} foreign
    foreign=$(keys_of "$etc/services.yaml" | sed -n '/^include:/,/^[a-z]/{/^include:/p;/^ *-/p}' | sed 's/^include://' |
        tr -s "][,\"' \r" '\n' | grep -vE '^(-|services\.d/.*|)$' || true)
    if [ -n "$foreign" ]; then
        die "REGISTRY is peers, but services.yaml includes $(words "$foreign"). Copy it and all that it includes into $etc/registry," \
            "give them to the user 65532, and run this again"
    fi
    changed "$etc/registry/services.yaml"
    if ! writing; then return; fi
    if [ -d "$etc/services.d" ]; then cp -RL "$etc/services.d" "$etc/registry/"; fi
    cp "$etc/services.yaml" "$etc/registry/"
    if [ "$(id -u)" -eq 0 ]; then chown -R 65532:65532 "$etc/registry"; fi
}

# Links keep the registry at its usual place. A file there that differs from the registry is left, and Outrider reports it.
link_registry() {
    local etc=$ROOT${SETTINGS[BOLABADEN_ETC]} name
    for name in services.yaml services.d; do
        if [ -L "$etc/$name" ] || { [ $name = services.d ] && [ ! -d "$etc/$name" ]; }; then continue; fi
        if [ -e "$etc/$name" ] && [ -e "$etc/registry/services.yaml" ] && ! diff -r "$etc/$name" "$etc/registry/$name" &>/dev/null; then
            if ! writing; then warn "$etc/$name is not read: move it to $etc/registry/$name, or delete it"; fi
            continue
        fi
        changed "$etc/$name"
        if writing; then
            if [ -d "$etc/$name" ]; then rm -r "${etc:?}/$name"; fi
            ln -sfn "registry/$name" "$etc/$name"
        fi
    done
}

# Succeeds if any file of the registry has this YAML key.
registry_has() { # KEY
    local etc=$ROOT${SETTINGS[BOLABADEN_ETC]} file
    while IFS= read -r file; do
        if yaml_has "$file" -E "(^|[[:space:]{,])['\"]?${1//./\\.}['\"]?:([[:space:]]|$)"; then return; fi
    done < <(find -H "$etc/services.yaml" "$etc"/services* "$etc/registry" -name '*.yaml' -o -name '*.yml' 2>/dev/null || true)
    return 1
}

# Prints the lines that services.yaml lacks. The file is the user's, so it is not edited.
advise_on_registry() {
    local etc=$ROOT${SETTINGS[BOLABADEN_ETC]} node missing=() lines=''
    if [ ! -e "$etc/services.yaml" ] || yaml_has "$etc/distribution.yaml" -E '^method:[[:space:]]*git'; then return; fi
    for node in ${SETTINGS[NODES]}; do
        if ! registry_has "${node%%=*}"; then missing+=("$node"); fi
    done
    if [ ${#missing[@]} -gt 0 ]; then lines=$(registry_nodes "${missing[@]}"); fi
    if has_profile redis && ! registry_has redis-main; then lines+=${lines:+$'\n'}$(registry_redis); fi
    if [ -z "$lines" ]; then return; fi
    warn "$etc/services.yaml does not know all that node.env has. Write into it$(registry_travels || echo ", on every node,") below the keys that it has already:"
    # shellcheck disable=SC2001 # at each line
    sed 's/^/    /' <<<"$lines" >&2
}

# Warns of options that do not reach watcher.yaml, which keeps the values that it was first written with.
advise_on_options() {
    local key watcher=$ROOT${SETTINGS[BOLABADEN_ETC]}/watcher.yaml keys=()
    if [ ! -e "$watcher" ]; then return; fi
    if outrider_orders; then keys+=(ACME_EMAIL ACME_CA); fi
    if keeps_record; then keys+=(DOMAIN PUBLIC_ADDRESS); fi
    if has_docker_address; then keys+=(DOCKER_ADDRESS); fi
    for key in NODE "${keys[@]}"; do
        if [ -n "${GIVEN[$key]:-}" ] && ! yaml_has "$watcher" -F -- "${GIVEN[$key]}"; then
            warn "$watcher is not updated by the installer, and lacks ${GIVEN[$key]}: write it there too"
        fi
    done
    if [ -n "${GIVEN[PUBLIC]:-}" ] && ! watcher_has "^$(public_line)"; then warn "$watcher is not updated by the installer: write '$(public_line)' there"; fi
    if [ -n "${CF_DNS_API_TOKEN:-}" ] && outrider_orders && ! keeps_record && ! watcher_has '^dns:'; then
        warn "the token is not used yet. To have this node keep its DNS records: sudo $BUNDLE/bootstrap.sh --set DNS=cloudflare"
    fi
}

# Warns if NODE_ADDRESS was changed by hand: files that are written only once still have the former address.
advise_on_address() {
    local file files=("${SETTINGS[BOLABADEN_ETC]}/watcher.yaml") address=${SETTINGS[NODE_ADDRESS]} remedy
    remedy="correct the address there, and restart its container"
    if registry_travels; then remedy="sudo outrider node address $address"; fi
    if has_profile redis; then files+=("${SETTINGS[BOLABADEN_STATE]}"/{redis/redis,sentinel/sentinel}.conf); fi
    for file in "${files[@]}"; do
        if [ -r "$ROOT$file" ] && ! grep -qF -- "$address" "$ROOT$file"; then warn "$ROOT$file is not updated by the installer, and lacks $address: $remedy"; fi
    done
}
