# Sourced by docker-hosts: the images that its hosts begin with. They are built once, on a host of their own, whose data are kept;
# every other host gets those by hard links, in a second, and calls the images what compose.yaml calls them.
# shellcheck shell=bash

# shellcheck source=.ci/lib/jdk.sh
. "$CI/lib/jdk.sh"

# Changes with whatever the images are made of.
images_key() {
    {
        cat "$CI"/docker-images/* "$CI/lib/docker-images.sh" "$CI"/../src/main/docker/Dockerfile.{edge,native,jvm}
        dockerd --version
    } | sha256sum | cut -c 1-16
}

# Without a directory they are only built.
give_images() { # [DIRECTORY OF A HOST]
    local all=$OUTRIDER_CACHE/docker/images images
    images=$all/$(images_key)
    mkdir -p "$all"
    (
        flock 9
        if [ ! -d "$images" ]; then build_images "$images" 9>&-; fi
        touch "$images"
        if [ $# -gt 0 ]; then link_images "$images" "$1/data"; fi
    ) 9>"$all/.lock"
}

# Layers are never written to again; all else is dockerd's own.
link_images() { # FROM TO
    mkdir -p "$2"
    tar -C "$1" --exclude=./overlay2 -c . | tar -C "$2" -x
    cp -al "$1/overlay2" "$2/" 2>/dev/null || { rm -rf "$2/overlay2" && cp -a "$1/overlay2" "$2/"; }
}

name_images() { # HOST
    local name image
    for name in $(sed -n 's/^ *image: *//p' "$CI/../helm-free-deploy/compose.yaml") docker.io/library/{nginx:1.31,postgres:17,eclipse-temurin:25-jdk}; do
        image=$(sed 's|.*/||; s|:.*||' <<<"$name")
        if grep -q " AS $image\$" "$CI/docker-images/Dockerfile"; then inside "$1" docker tag "stand-in/$image" "$name"; fi
    done
}

build_images() { # DIRECTORY
    local builder=images-$$ context=$HOSTS/context-$$ last image
    last=$(find "${1%/*}" -mindepth 1 -maxdepth 1 -type d -printf '%T@ %p\n' | sort -rn | sed -n '1s/^[^ ]* //p')
    if [ -n "$last" ]; then
        say "bringing the images of compose.yaml up to date"
        link_images "$last" "$HOSTS/$builder/data"
    else
        say "building the images of compose.yaml: minutes, once"
    fi
    "$CI/haproxy-versions"
    # Of the line that compose.yaml has.
    "$CI/traefik" 3.7.1
    find_jdk jlink >/dev/null || "$CI/jdk"
    "$SELF" up "$builder" 10.200.200.200 --empty
    if [ -z "$last" ]; then
        base_image | inside "$builder" docker import -c 'CMD ["bash"]' - docker.io/library/debian:bookworm-slim >/dev/null
    fi
    make_context "$context"
    online "$builder"
    for image in haproxy traefik redis prometheus nginx postgres mediawiki eclipse-temurin; do
        quietly inside "$builder" docker build --target $image -t "stand-in/$image" "$context"
    done
    name_images "$builder"
    # The steps of Outrider's own images that need the network, or much time: builds on the hosts find them done.
    mkdir -p "$context/target"
    cp "$CI/docker-images/traefik-entrypoint" "$context/target/outrider"
    quietly inside "$builder" docker build -f "$CI/../src/main/docker/Dockerfile.native" --target prebuilt -t outrider:0.8.0 "$context"
    quietly inside "$builder" docker build -f "$CI/../src/main/docker/Dockerfile.edge" -t outrider-edge:0.8.0 "$context"
    quietly inside "$builder" docker build -f "$CI/../src/main/docker/Dockerfile.jvm" --target jdk -t outrider:jdk "$context"
    inside "$builder" docker rmi outrider:0.8.0 outrider-edge:0.8.0 outrider:jdk >/dev/null
    stop_daemon "$builder"
    mv "$HOSTS/$builder/data" "$1"
    rm -rf "$context"
    down "$builder"
    find "${1%/*}" -mindepth 1 -maxdepth 1 -type d -mtime +7 -exec rm -rf {} +
}

# Says nothing unless it fails.
quietly() { # COMMAND...
    local said
    said=$("$@" </dev/null 2>&1) || { tail -n 20 <<<"$said" >&2 && return 1; }
}

base_image() {
    local there=$OUTRIDER_CACHE/docker/bookworm.tar root
    if [ ! -e "$there" ]; then
        root=$(mktemp -d)
        quietly nice debootstrap --variant=minbase bookworm "$root"
        tar -C "$root" --exclude='./var/cache/apt/archives/*.deb' --exclude='./var/lib/apt/lists/*' -cf "$there.new" .
        mv "$there.new" "$there"
        rm -rf "$root"
    fi
    cat "$there"
}

# Tests play Let's Encrypt and Cloudflare by this certificate, the only one that the hosts' Traefik trusts.
internet_certificate() {
    local there=$OUTRIDER_CACHE/docker/internet
    if [ ! -e "$there.pem" ]; then
        quietly openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=internet \
            -addext subjectAltName=DNS:acme-v02.api.letsencrypt.org,DNS:api.cloudflare.com \
            -keyout "$there.key" -out "$there.new"
        mv "$there.new" "$there.pem"
    fi
    cat "$there.pem"
}

make_context() { # DIRECTORY
    local loader libraries
    mkdir -p "$1"
    cp "$CI"/docker-images/* "$1/"
    internet_certificate >"$1/internet.pem"
    cp "$OUTRIDER_CACHE/traefik/3.7/traefik" "$1/"
    cp -rL "$(find_jdk jlink)" "$1/jdk"
    # HAProxy's libraries lie in a directory of its own, whose place is written into the program.
    cp -a "$OUTRIDER_CACHE/haproxy/3.2" "$1/haproxy"
    (
        cd "$1/haproxy" || exit
        loader=$(find . -name 'ld-linux*' | sort | head -n 1) libraries=$(dirname "$(find . -name libc.so.6 | head -n 1)")
        patchelf --set-interpreter "/opt/haproxy/${loader#./}" --force-rpath --set-rpath "/opt/haproxy/${libraries#./}" haproxy
    )
}
