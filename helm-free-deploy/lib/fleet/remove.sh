# shellcheck shell=bash
# `outrider node remove`. The node stays in ssh-targets until the last step is done, so a second run finds it although the registry has
# forgotten it. Sourced by node.sh.

# How long resolvers keep a record that bootstrap.sh has configured.
RECORD_SECONDS=60
REMOVAL="outrider node remove"

# NAME=ADDRESS of the node with that name, first label, address or ssh target. The address is empty once the registry lacks the node.
find_member() { # WORD
    local word=${1,,} name target found=''
    while read -r name target; do
        if [ "$target" = "$1" ]; then word=$name; fi
    done < <(cat "$(targets_file)" 2>/dev/null)
    word=$(host_of "$word")
    for member in $MEMBERS $(sed 's/ .*/=/' "$(targets_file)" 2>/dev/null) ${SETTINGS[NODES]}; do
        name=${member%%=*}
        if [[ " $name ${name%%.*} ${member#*=} " == *" $word "* && " $found" != *" $name="* ]]; then found+="${found:+ }$member"; fi
    done
    [ -n "$found" ] || die "the fleet has no node '$1', expected one of: $(words "$(members_but | sed 's/=.*//')")"
    [[ $found != *' '* ]] || die "'$1' may be any of $found; give the whole name"
    echo "$found"
}

# A node whose Outrider does not answer may still serve, so it is drained too. A failure of that drain is ignored.
drain_node() { # NAME ALIVE
    local options=(--kind node --for 1h --reason "$REMOVAL" --wait --timeout 10s) exit=0
    if [ "$FORCE" = yes ] || [ "$2" = no ]; then options+=(--force); fi
    if has_profile redis && [ "$2" = yes ]; then options+=(--move-primary); fi
    outrider drain "$1" "${options[@]}" || exit=$?
    if [ $exit -gt 1 ] && [ "$2" = yes ]; then
        die "nothing was changed: $1 cannot be drained, see above. Move what only it serves, or give --force"
    fi
}

# Visitors go on coming for as long as their resolvers keep the record.
withdraw_record() { # NAME ALIVE
    outrider dns withdraw "$1" || step_failed "the DNS record of $1 stays"
    if [ "$2" = yes ] && [ "$NOW" = no ]; then
        say "waiting $RECORD_SECONDS s for clients that have cached its address"
        sleep $RECORD_SECONDS
    fi
}

erase_node() { # NAME
    local exit=0
    outrider node erase "$1" || exit=$?
    if [ $exit -eq 1 ]; then outrider render --allow-shrink >/dev/null && exit=0; fi
    [ $exit -eq 0 ] || step_failed "services.yaml cannot be changed"
}

say_how_to_remove() { # NAME ALIVE REACHED
    say "$(if [ "$DRY" = yes ]; then echo would; else echo will; fi) remove $1$(if [ "$2" = no ]; then echo ", which is unreachable"; fi):"
    if is_member "$1"; then
        step "drain it$(if has_profile redis; then echo ", and move Redis' primary if it has that"; fi)"
        if watcher_has '^dns:'; then step "withdraw its DNS record"; fi
        step "take it and its backends out of services.yaml"
    fi
    step "$(if is_beside; then echo "have it forgotten"; else echo "end Traefik's trust in it"; fi) on $(words "$(members_but "$1" | sed 's/=.*//')")"
    say_traefik_restarts '' "$(MEMBERS="$MEMBERS ${SETTINGS[NODES]}" address_of "$1" | tail -n 1)" "$1"
    if [ "$3" = yes ]; then step "uninstall Outrider there; its other containers go on running"; fi
}

# Runs on the host, which may have become a different node since it was added. An add that failed early has left the secrets there, but no
# `outrider` command.
uninstall_there() { # NAME
    if [ ! -e "$(installed_etc)/node.env" ]; then
        if [ -e /etc/bolabaden/.brought ]; then
            (cd /etc/bolabaden && xargs -d '\n' rm -f -- <.brought && rm .brought)
        fi
        rm -rf /var/lib/bolabaden/bundle{,.next,.incoming}
        echo "uninstall: this host has no /etc/bolabaden/node.env, so only what 'outrider node add' had brought is removed"
    elif ! grep -qixE " *NODE=\"?${1//./\\.}\"?[[:space:]]*" "$(installed_etc)/node.env"; then
        echo "uninstall: this host is another node by now, and is left alone"
    elif grep -qs 'Made by bootstrap.sh' /usr/local/bin/outrider; then
        /usr/local/bin/outrider uninstall --yes --force
    else
        bash /var/lib/bolabaden/bundle/helm-free-deploy/uninstall.sh --yes --force
    fi
}

# Only a node whose Outrider runs can hand the primary over.
check_primary() { # NAME=ADDRESS
    if has_profile redis && [ "$(sentinel_says ip)" = "${1#*=}" ]; then
        die "nothing was changed: ${1%%=*} is unreachable, and still has Redis' primary. Start its Outrider, or choose another primary:" \
            "see docs/troubleshooting.md#only-one-node-is-left"
    fi
}

# Ends the drain that a removal began. Otherwise it would stay in `status` for an hour, and apply to a new node of the same name.
end_removal_drain() { # NAME
    ask_about "$1"
    if is_drained_for "$REMOVAL"; then must "the drain of $1 does not end" outrider undrain "$1" --kind node >/dev/null; fi
}

remove_node() { # WORD
    local removed name alive=no reached=no others=()
    removed=$(find_member "$1") || exit
    name=${removed%%=*}
    [ "$name" != "${SETTINGS[NODE]}" ] || die "$name is this node. Run this on another node; on the last one: sudo outrider uninstall"
    ask_about "$name"
    if is_heard; then alive=yes; fi
    if [ $alive = no ]; then check_primary "$removed"; fi
    if reach "$removed"; then reached=yes; fi
    readarray -t others < <(members_but "$name")
    reach_members "$name"
    outrider node erase --dry-run "$name" || die "nothing was changed"
    say_how_to_remove "$name" $alive $reached
    if [ "$DRY" = yes ]; then return; fi

    if is_member "$name"; then
        drain_node "$name" $alive
        write_target "$name" "$(target_of "$removed")"
        if watcher_has '^dns:'; then withdraw_record "$name" $alive; fi
        erase_node "$name"
    fi
    begin_syncs "--await=-$name" "${others[@]}"
    # The last Redis must drop min-replicas-to-write before its only replica stops, or it would refuse writes.
    if [ ${#others[@]} -eq 1 ]; then await_syncs "has forgotten $name"; fi
    if [ $reached = yes ]; then
        call_on "$(target_of "$removed")" uninstall_there "$name" </dev/null 2>&1 | said_by "$name" || fail "$name is not uninstalled, see above" "run this again"
    fi
    await_syncs "has forgotten $name"
    if has_profile redis; then sync_sentinels "-$name" "${others[@]}"; fi
    [ "$FAILED" -eq 0 ] || exit 1
    end_removal_drain "$name"
    share_target "$name"
    say "$name is removed; nodes left: $(wc -w <<<"${others[*]}")"
    if logs_go_to "${removed#*=}"; then warn "the nodes still send their logs to $name: give them another LOKI_URL, see docs/status.md"; fi
    if is_beside; then say "take its address out of proxyProtocol.trustedIPs of your Traefik on each node"; fi
    if ! watcher_has '^dns:'; then say "take its address out of the DNS records of ${SETTINGS[DOMAIN]}, if you have not done so"; fi
    if [ $reached = no ]; then
        warn "ssh could not connect to $name, which still has the fleet's secrets. If it comes back, run there: sudo outrider uninstall --force"
    fi
}
