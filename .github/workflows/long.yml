# Runs every long test once a week, and on request. Each part has a machine to itself.
name: long
on:
  schedule:
    - cron: "17 1 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    strategy:
      fail-fast: false
      matrix:
        part: [simulate, fuzz, import, mutation, versions, reproducible, dashboards, acceptance, chaos, oracle, breadth, stories, damage, docker]
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # The tests are written for Debian 12 and its packages. They make network namespaces and mounts, and run containers.
    container:
      image: debian:12
      options: --privileged --init
      volumes: [/tmp, /var/tmp, /var/lib/containers]  # overlay file systems cannot lie on the container's own
    steps:
      - name: Install what the checkout needs
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git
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
      - uses: actions/setup-go@v6  # for .ci/log-shipper and .ci/dashboard-tools
        if: matrix.part == 'stories' || matrix.part == 'dashboards'
        with:
          go-version: "1.27"
          check-latest: true
          cache: false
      - uses: actions/setup-node@v6
        if: matrix.part == 'dashboards'
        with:
          node-version: "26"
          check-latest: true
          package-manager-cache: false
      - run: ./verify --long ${{ matrix.part }}
        env:
          HOME: /root  # the scripts fill the cache below HOME, and Java looks below root's own directory
          LANG: C.UTF-8
