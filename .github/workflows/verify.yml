# Runs ./verify and then the rest of the tests for every change, and before a release.
name: verify
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # The tests are written for Debian 12 and its packages. They make network namespaces and mounts, and run containers.
    container:
      image: debian:12
      options: --privileged --init
      volumes: [/tmp, /var/tmp, /var/lib/containers]  # overlay file systems cannot lie on the container's own
    steps:
      - name: Install what the checkout needs
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0  # the upgrade tests build the last release
          persist-credentials: false
      - uses: graalvm/setup-graalvm@v1
        with:
          distribution: mandrel
          java-version: "25"
      # For .ci/python-tools and .ci/redis. The Python of actions/setup-python needs a newer glibc than the container has.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
      # The libraries, the tools and the build of the last release. The native executable differs for almost every commit.
      - uses: actions/cache@v5
        with:
          path: |
            /root/.m2
            /var/cache/outrider
            /root/.cache/outrider/*
            !/root/.cache/outrider/native
          key: verify-${{ runner.arch }}-${{ hashFiles('pom.xml', '.mvn/**', '.ci/**', 'src/test/java/**/ReleasedProgram.java') }}
      - run: .ci/run
        env:
          HOME: /root  # the scripts fill the cache below HOME, and Java looks below root's own directory
          LANG: C.UTF-8

  # The other tests reach no registry, and run other builds than the pinned ones.
  pins:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Pull every pin, and find its release line
        shell: bash
        run: |
          # shellcheck source=/dev/null
          . helm-free-deploy/lib/pulls.sh
          grep -ohE '(docker|quay)\.io/[a-z0-9/-]+:[A-Za-z0-9._-]+' helm-free-deploy/{compose,sidecar/*}.yaml src/main/docker/Dockerfile.* |
            sort -u | while read -r image; do
              docker pull -q "$image"
              release_line "$image" | xargs -r docker manifest inspect >/dev/null
            done
      - name: Run the oracle on the pinned Traefik
        run: |
          pin=$(grep -o 'docker.io/library/traefik:.*' helm-free-deploy/compose.yaml)
          docker cp "$(docker create "$pin"):/usr/local/bin/traefik" "$RUNNER_TEMP/traefik"
          docker run --rm --privileged --init -v /tmp -v "$PWD:/code" -w /code -v "$RUNNER_TEMP/traefik:/opt/traefik:ro" \
            -e CI -e LANG=C.UTF-8 -e ORACLE_TRAEFIK=/opt/traefik debian:12 ./verify --oracle=300 --jvm
