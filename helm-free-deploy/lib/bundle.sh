# shellcheck shell=bash
# The node's own copy of these scripts, which belongs to root. The command `outrider` runs that copy, so a checkout may be changed or
# deleted at any time. Sourced by settings.sh.

# The copy is at this place on every node, whatever BOLABADEN_STATE is, so that the other nodes find it.
BUNDLE_HOME=/var/lib/bolabaden/bundle
BUNDLE=$BUNDLE_HOME/helm-free-deploy

# What the copy has besides the scripts. The sources tell whether the image is current, and a host with another processor builds from them.
BESIDE_SCRIPTS=(pom.xml mvnw .mvn .dockerignore src/main docs)

# Prints BOLABADEN_ETC of the node that is installed on this host.
installed_etc() {
    local etc
    etc=$(sed -n 's/^export BOLABADEN_ETC="\(.*\)"$/\1/p' /usr/local/bin/outrider 2>/dev/null || true)
    echo "${etc:-/etc/bolabaden}"
}

# Prints the version of the scripts in that directory, and the time and the id of their commit if those are known.
version_of() { # DIRECTORY
    local revision
    if [ ! -e "$1/compose.yaml" ]; then return; fi
    revision=$(grep -sxE '[0-9]+ [0-9a-f]+' "$1/revision" || true)
    if [ -z "$revision" ] && [ -e "$1/../.git" ]; then
        revision=$(git -C "$1" -c safe.directory='*' log -1 --no-show-signature --format='%ct %H' 2>/dev/null || true)
    fi
    echo "$(sed -n 's/^ *image: outrider-edge://p' "$1/compose.yaml")${revision:+ $revision}"
}

spell_version() { # VERSION
    local number time commit
    read -r number time commit <<<"$1"
    echo "${number:-an earlier release}${time:+ (${commit:0:7} of $(date -u -d "@$time" '+%F %R'))}"
}

is_at_least() { [ "$(printf '%s\n' "$1" "${2#v}" | sort -V | head -n 1)" = "$1" ]; } # OLDEST VERSION

# Two versions of the same number are told apart by the times of their commits. An unknown version is neither older nor newer.
is_older() { # VERSION OTHER
    local number time other_number other_time
    read -r number time _ <<<"$1"
    read -r other_number other_time _ <<<"$2"
    if [[ $number != [0-9]* || $other_number != [0-9]* ]]; then return 1; fi
    if [ "$number" = "$other_number" ]; then
        [ -n "$time" ] && [ -n "$other_time" ] && [ "$time" -lt "$other_time" ]
    else
        is_at_least "$number" "$other_number"
    fi
}

DOWNGRADE=no
refuse_downgrade() { # NODE ITS VERSION NEW VERSION
    local fact
    if ! is_older "$3" "$2"; then return; fi
    fact="$1 has $(spell_version "$2"), so $(spell_version "$3") is a downgrade"
    [ $DOWNGRADE = yes ] || die "nothing was changed: $fact. Take the node's own scripts in $BUNDLE, or give --downgrade"
    say "$fact"
}

# The oldest release from which these scripts upgrade a node.
UPGRADES_FROM=0.8.0

refuse_outdated() { # NODE ITS VERSION
    if is_older "$2" $UPGRADES_FROM; then
        die "nothing was changed: $1 has a release before $UPGRADES_FROM, so upgrade to $UPGRADES_FROM first, by that release's upgrade.sh"
    fi
}

# restore.sh sets RESTORES_BACKUP, because it takes a backup of any release, whatever scripts the host still has.
check_version() {
    local version
    version=$(version_of "$ROOT$BUNDLE")
    if [ "${RESTORES_BACKUP:-no}" = no ]; then refuse_outdated "${SETTINGS[NODE]}" "$version"; fi
    refuse_downgrade "${SETTINGS[NODE]}" "$version" "$(version_of "$HERE")"
}

# Prints the parts of BESIDE_SCRIPTS that are there. The files for another host (--root) get the scripts alone.
sources_beside() { # DIRECTORY
    local part
    for part in "${BESIDE_SCRIPTS[@]}"; do
        if [ -z "$ROOT" ] && [ -e "$1/../$part" ]; then echo "$part"; fi
    done
}

# Links are followed, so that nothing in the copy leads back to a user's directory.
copy_scripts() { # NEW DIRECTORY
    local parts packing=(-c --dereference --mode 'u+w,go-w,a-s')
    readarray -t parts < <(sources_beside "$HERE")
    (umask 022 && mkdir -p "$1/helm-free-deploy")
    tar -C "$HERE" "${packing[@]}" --exclude ./.env --exclude ./compose.override.yaml . | tar -C "$1/helm-free-deploy" -xp --no-same-owner
    if [ ${#parts[@]} -gt 0 ]; then tar -C "$HERE/.." "${packing[@]}" "${parts[@]}" | (umask 022 && tar -C "$1" -xp --no-same-owner); fi
    version_of "$HERE" | cut -s -d ' ' -f 2- >"$1/helm-free-deploy/revision"
}

has_same_copy() {
    local copy=$ROOT$BUNDLE part
    [ "$(version_of "$copy")" = "$(version_of "$HERE")" ] && [ "$(sources_beside "$copy")" = "$(sources_beside "$HERE")" ] &&
        diff -rq -x .env -x compose.override.yaml -x revision "$HERE" "$copy" &>/dev/null || return 1
    for part in $(sources_beside "$HERE"); do diff -rq "$HERE/../$part" "$copy/../$part" &>/dev/null || return 1; done
}

make_own_copy() {
    local home=$ROOT$BUNDLE_HOME link=$BUNDLE/.env
    if [ ! "$HERE" -ef "$ROOT$BUNDLE" ] && ! has_same_copy; then
        changed "$home: the node's own copy of these scripts"
        if writing; then
            rm -rf "$home.next" "$home.former"
            copy_scripts "$home.next"
            if [ -e "$home" ]; then mv "$home" "$home.former"; fi
            mv "$home.next" "$home"
            rm -rf "$home.former"
        fi
    fi
    # With this link, `docker compose` in that directory has the node's settings.
    if [ -z "$ROOT" ] && [ "$(readlink "$link")" != "${SETTINGS[BOLABADEN_ETC]}/.env" ]; then
        changed "$link"
        if writing; then ln -sfn "${SETTINGS[BOLABADEN_ETC]}/.env" "$link"; fi
    fi
}
