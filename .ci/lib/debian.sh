# Sourced by the scripts: downloads packages of Debian's newer suites, from the mirror that this machine's own apt sources name.
# It has lists, a cache and an empty package database of its own, so nothing of the machine is touched.
# shellcheck shell=bash

NEWER_APT=${OUTRIDER_CACHE:-$HOME/.cache/outrider}/apt

debian_mirror() {
    # deb822 first, then the one-line style; the distribution's main archive is the one that ends in /debian.
    { cat /etc/apt/sources.list.d/*.sources 2>/dev/null || true; } | sed -n 's/^URIs:[[:space:]]*//p' | tr ' ' '\n' |
        grep -m 1 '/debian/\?$' ||
        { cat /etc/apt/sources.list /etc/apt/sources.list.d/*.list 2>/dev/null || true; } |
        sed 's/\[[^]]*\]//' | awk '$1 == "deb" && $2 ~ /\/debian\/?$/ && !found++ { print $2 }'
}

newer_apt() { # SUITE COMMAND ARGS...
    apt-get -q -o Dir::State="$NEWER_APT" -o Dir::State::lists="$NEWER_APT/lists" -o Dir::State::status="$NEWER_APT/status" \
        -o Dir::Cache="$NEWER_APT/cache" -o Dir::Cache::pkgcache=pkgcache.bin -o Dir::Cache::srcpkgcache= \
        -o Dir::Etc::sourcelist="$NEWER_APT/sources.list" -o Dir::Etc::sourceparts=- \
        -o Dir::Etc::preferences=- -o Dir::Etc::preferencesparts=- -o APT::Sandbox::User= -o APT::Install-Recommends=false \
        -o Acquire::Retries=2 -o Acquire::Languages=none -o Acquire::GzipIndexes=false -t "$@"
}

# Updates the package lists, and locks them until the calling script ends. An unreachable suite causes an error only when a package is
# requested from it.
update_newer_apt() {
    local suite
    mkdir -p "$NEWER_APT/lists/partial" "$NEWER_APT/cache/archives/partial" && exec 8>"$NEWER_APT/.lock" && flock 8 || return
    : >"$NEWER_APT/status"
    for suite in trixie sid experimental; do
        echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(debian_mirror) $suite main"
    done >"$NEWER_APT/sources.list"
    newer_apt '' update >"$NEWER_APT/log" 2>&1 || true
}

# Unpacks these packages of that suite into a directory.
unpack_newer() { # SUITE DIRECTORY PACKAGE...
    local suite=$1 directory=$2 package
    shift 2
    mkdir -p "$directory/debs" && (cd "$directory/debs" && newer_apt "$suite" download "$@") >>"$NEWER_APT/log" 2>&1 || return
    for package in "$directory"/debs/*.deb; do dpkg-deb -x "$package" "$directory" || return; done
    rm -r "$directory/debs"
}
