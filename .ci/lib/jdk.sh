# Sourced by the scripts: finds a JDK of the version that the build needs. The formatter and the static analysis fail on a newer one.
# shellcheck shell=bash

JDK_VERSION=25
# Where .ci/jdk puts the JDK. Root's copy is outside its home, because some tests run Java as another user.
JDK_CACHE=${OUTRIDER_CACHE:-${HOME:-}/.cache/outrider}/jdk
if [ -z "${OUTRIDER_CACHE:-}" ] && [ "$EUID" -eq 0 ]; then JDK_CACHE=/var/cache/outrider/jdk; fi

# The feature version of a JDK directory; read from its `release` file, because starting a JVM only to ask takes 50 ms.
jdk_version() { # HOME
    local version
    version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release" 2>/dev/null) || true
    echo "${version:-0}"
}

jdk_is_usable() { # HOME PROGRAM [COMPARISON]
    [ -x "$1/bin/$2" ] && test "$(jdk_version "$1")" "${3:--eq}" "$JDK_VERSION"
}

# Prints the first JDK home that has PROGRAM (javac to build, java to run) and that version; fails when there is none.
find_jdk() { # PROGRAM [COMPARISON]
    local home on_path
    on_path=$(readlink -f "$(command -v "$1")" 2>/dev/null) || true
    for home in "${JAVA_HOME:-}" "${on_path%/bin/*}" /usr/lib/jvm/*"$JDK_VERSION"* "$JDK_CACHE" /usr/lib/jvm/* /opt/java/* \
        "${HOME:-}"/.sdkman/candidates/java/*; do
        if [ -n "$home" ] && jdk_is_usable "$home" "$@"; then
            echo "$home"
            return
        fi
    done
    return 1
}

# For what runs neither the formatter nor the static analysis.
find_jdk_or_newer() { # PROGRAM
    find_jdk "$1" || find_jdk "$1" -gt
}

jdk_remedy() {
    echo "no JDK $JDK_VERSION found in JAVA_HOME, on the PATH, in /usr/lib/jvm or $JDK_CACHE: .ci/jdk fetches one"
}
