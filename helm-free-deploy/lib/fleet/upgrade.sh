# shellcheck shell=bash disable=SC2034 # members.sh reads MEMBERS
# Brings the version of these scripts to other nodes. Sourced by node.sh and upgrade.sh.

# Runs upgrade.sh on the host that `meet_host` has met, from the scripts that `bring_version` has brought.
upgrade_there() { # TARGET [OPTION]
    local options=(--for "${DURATION:-30m}" "${@:2}")
    if [ "${HOST[OUTRIDER_IMAGE]:-}" != "${SETTINGS[OUTRIDER_IMAGE]}" ]; then options+=(--image "${SETTINGS[OUTRIDER_IMAGE]}"); fi
    if has_same_processor && [ "${HOST[OUTRIDER_BUILD]:-$(default_of OUTRIDER_BUILD)}" != "${SETTINGS[OUTRIDER_BUILD]}" ]; then
        options+=(--build "${SETTINGS[OUTRIDER_BUILD]}")
    fi
    if [ "$ANYWAY" = yes ]; then options+=(--anyway); fi
    if [ "$DOWNGRADE" = yes ]; then options+=(--downgrade); fi
    on "$1" bash "$INCOMING/helm-free-deploy/upgrade.sh" "${options[@]}" </dev/null
}

# Without a TARGET it asks this node.
is_well() { # [TARGET]
    if [ $# -eq 0 ]; then outrider status; else on "$1" /usr/local/bin/outrider status; fi >"$WORK/status" 2>&1 </dev/null
}

# A version that leaves one node unwell must not reach the others. The pause lets them hear that the node's drain has ended.
await_recovery() { # NAME WAS WELL [TARGET]
    local until=$((SECONDS + 90))
    sleep 3
    while [ "$2" = yes ] && ! is_well "${@:3}"; do
        if [ $SECONDS -ge $until ]; then
            head -n 12 "$WORK/status" | sed 's/^/    /' >&2
            fail "$1 was well before its upgrade and is not now, so no further node is upgraded" \
                "remove the cause above, or go back to the former version. A second run goes on whatever $1 says"
            exit 1
        fi
        sleep 2
    done
}

upgrade_member() { # NAME=ADDRESS
    local name=${1%%=*} target well=no images
    target=$(target_of "$1")
    say "upgrading $name"
    meet_host "$target"
    if is_well "$target"; then well=yes; fi
    images=$(images_to_bring "$target" "${HOST[PROFILES]:-edge}")
    bring_version "$target" "$images"
    upgrade_there "$target" 2>&1 | said_by "$name" ||
        step_failed "$name is not upgraded, and no further node is" "fix that, and run this again"
    remove_incoming "$target"
    await_recovery "$name" $well "$target"
}

# Prints each node with its version, and refuses a downgrade or an outdated node. A node that ssh does not reach is left out.
survey_fleet() {
    local new member
    new=$(version_of "$HERE")
    check_version
    say "$(if [ "$DRY" = yes ]; then echo would; else echo will; fi) bring these nodes to $(spell_version "$new"), in this order:"
    step "$NODE, which has $(spell_version "$(version_of "$BUNDLE")")"
    for member in $(members_but "$NODE"); do
        if ! reach "$member"; then
            warn "ssh cannot connect to ${member%%=*}, which is left out: $(why_no_connection)"
            continue
        fi
        meet_host "$(target_of "$member")"
        check_identity "$member"
        refuse_outdated "${member%%=*}" "${HOST[version]}"
        step "${member%%=*}, which has $(spell_version "${HOST[version]}")"
        refuse_downgrade "${member%%=*}" "${HOST[version]}" "$new"
    done
}

check_identity() { # NAME=ADDRESS
    local name=${HOST[NODE]:-${1%%=*}}
    if [ "${HOST[installed]}" = no ] || [ "${name,,}" != "${1%%=*}" ]; then
        die "nothing was changed: $(target_of "$1") is not the node ${1%%=*}. If that node is gone: sudo outrider node remove ${1%%=*}"
    fi
}

# A host with another processor has to pull or build the image by itself.
give_new_image() { # NAME TARGET
    local images
    images=$(images_to_bring "$2" "${HOST[PROFILES]:-edge}")
    bring_version "$2" "$images"
    if ! has_same_processor; then
        upgrade_there "$2" --only-images 2>&1 | said_by "$1" || step_failed "$1 does not get the new image, and no node is upgraded"
    fi
    remove_incoming "$2"
}

note_affected_there() { # NAME=ADDRESS
    local name=${1%%=*} target present
    target=$(target_of "$1")
    meet_host "$target"
    if [ -z "${HOST[build]}" ]; then return; fi
    present=$(call_on "$target" present_defaults </dev/null)
    if ! lacks_defaults "$present"; then return; fi
    if [ "$DRY" = no ]; then
        give_new_image "$name" "$target"
    elif ! has_same_image "$target"; then
        say_unchecked "$name" && return
    fi
    note_affected "$name" call_on "$target" affected_services "$(own_image)" "$present" </dev/null
}

# Asks all nodes before the first one changes, so that the owner gets one list and never a fleet of two versions.
check_fleet_defaults() { # OPTION OF upgrade.sh...
    local member
    if [ "$DRY" = no ]; then
        bash "$HERE/upgrade.sh" --only-images "$@" 8>&- 9<&-
        pack_bundle
    fi
    if ! has_new_image; then return; fi
    note_affected_here
    know_new_defaults
    for member in $(members_but "$NODE"); do
        if is_reached "$member"; then note_affected_there "$member"; fi
    done
    refuse_affected
}

upgrade_fleet() { # OPTION OF upgrade.sh...
    local member well=no
    MEMBERS=${SETTINGS[NODES],,} NODE=${NODE,,}
    if registry_travels; then MEMBERS=$(registry_members) || die "nothing was changed: services.yaml has an error, see above"; fi
    survey_fleet
    if is_well; then well=yes; fi
    check_fleet_defaults "$@"
    bash "$HERE/upgrade.sh" "$@" 8>&- 9<&-
    if [ "$DRY" = yes ]; then return; fi
    await_recovery "$NODE" $well
    for member in $(members_but "$NODE"); do
        if is_reached "$member"; then upgrade_member "$member"; fi
    done
    for member in $(members_but "$NODE"); do
        is_reached "$member" || fail "${member%%=*} is not upgraded" "see that 'sudo ssh root@${member#*=} true' works, then: sudo outrider upgrade"
    done
    [ "$FAILED" -eq 0 ] || exit 1
    say "all nodes have $(spell_version "$(version_of "$HERE")"): $(words "$(members_but | sed 's/=.*//')")"
}
