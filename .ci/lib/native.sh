# Sourced by the scripts: finds a native-image and the JDK to use with it, or prepares both with a kit that the machine provides.
# shellcheck shell=bash

NATIVE_KIT=${XDG_CACHE_HOME:-$HOME/.cache}/native-kit
KEPT_EXECUTABLES=${OUTRIDER_CACHE:-$HOME/.cache/outrider}/native

# Prints the home of a GraalVM, a Mandrel or the kit that ./verify --all prepared; fails when there is none.
find_graalvm() {
    local home
    for home in "${GRAALVM_HOME:-}" "$NATIVE_KIT" "${JAVA_HOME:-}"; do
        if [ -n "$home" ] && [ -x "$home/bin/native-image" ]; then
            echo "$home"
            return
        fi
    done
    return 1
}

# Runs a command with the environment of a native build. The kit has its own JDK in jdk/; a real GraalVM is itself the JDK.
with_graalvm() { # GRAALVM_HOME COMMAND...
    local home=$1 jdk=$1
    shift
    if [ -x "$home/jdk/bin/javac" ]; then jdk=$home/jdk; fi
    # A build keeps up to 5 GB alive. The room above that spares collections, and the rest is for what runs beside it.
    GRAALVM_HOME=$home JAVA_HOME=$jdk NI_RAM_PERCENT=${NI_RAM_PERCENT:-45} "$@"
}

# Prints a name that changes with all that the executable is made of: the sources, the libraries' versions, the compiler and its JDK.
executable_key() { # GRAALVM_HOME
    {
        find pom.xml src/main/java src/main/resources -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum
        "$1/bin/native-image" --version
        cat "$1/release" "$1/jdk/release" 2>/dev/null || true
        uname -m
    } | sha256sum | cut -c 1-32
}

# Puts the executable of that name into target/, and fails if the cache has none.
take_kept_executable() { # KEY
    [ -x "$KEPT_EXECUTABLES/$1" ] && install -D "$KEPT_EXECUTABLES/$1" target/outrider
}

# Keeps target/outrider under that name, and removes those that are more than a day old.
keep_executable() { # KEY
    install -D target/outrider "$KEPT_EXECUTABLES/$1.$$" && mv "$KEPT_EXECUTABLES/$1.$$" "$KEPT_EXECUTABLES/$1" &&
        find "$KEPT_EXECUTABLES" -type f -mtime +0 -delete
}

# OUTRIDER_NATIVE_KIT_SETUP names a script that assembles a native-image in a directory, where no GraalVM or Mandrel can be had.
prepare_native_kit() {
    local tools
    mkdir -p "${NATIVE_KIT%/*}"
    tools=$(mktemp -d)
    # The kit calls `mvn`. Point that at ./mvnw, so that Maven need not be installed.
    printf '#!/bin/sh\nexec "%s/mvnw" "$@"\n' "$PWD" >"$tools/mvn"
    chmod +x "$tools/mvn"
    JDK25=$(find_jdk javac) PATH=$tools:$PATH "$OUTRIDER_NATIVE_KIT_SETUP" "$NATIVE_KIT" || return
    rm -r "$tools"
    fit_kit_to_jdk
}

# The kit's libraries are those of JDK 25.0.3, which renamed a native method of java.io.Console. conda-forge's JDK is older.
fit_kit_to_jdk() (
    if ! "$NATIVE_KIT/jdk/bin/javap" -p java.io.Console | grep 'native boolean istty' >/dev/null; then return; fi
    cd "$NATIVE_KIT/clib" || return
    gcc -O2 -fPIC -x c -c -o istty.o - <<'C' && ar rs libjava.a istty.o
#include <unistd.h>
unsigned char Java_java_io_Console_istty(void *env, void *type) { return isatty(0) && isatty(1); }
C
)
