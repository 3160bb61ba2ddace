# Sourced by the steps of a release. They run at the root of the checkout, and hand files on to each other in target/release.
# shellcheck shell=bash disable=SC2034 # the steps use these
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.."

VERSION=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)
TAG=v$VERSION
IMAGES=(outrider outrider-edge)
ARCHITECTURES=(amd64 arm64)
# The files that the release offers, and the images on their way to the registry.
ASSETS=target/release/assets
SAVED=target/release/images

die() {
    echo "release: $*" >&2
    exit 2
}

needs() { # VARIABLE...
    local name
    for name in "$@"; do
        [ -n "${!name:-}" ] || die "$name is not set; expected it from GitHub Actions, or see docs/development/releasing.md"
    done
}

# Fails unless the command is this version of Outrider.
is_this_version() { # COMMAND...
    local said
    said=$("$@" version) || die "'$* version' failed"
    [ "$said" = "outrider $VERSION (native)" ] || die "'$* version' says '$said', expected the native executable of $VERSION: build it anew"
}

# The section of CHANGELOG.md for this version, without its heading.
changes() {
    awk -v heading="## $VERSION" '/^## / { inside = ($0 == heading); next } inside' CHANGELOG.md
}
