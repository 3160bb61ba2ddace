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
    timeout-minutes: 90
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
          fetch-depth: 0  # the upgrade tests build earlier releases
          persist-credentials: false
      - uses: graalvm/setup-graalvm@v1
        with:
          distribution: mandrel
          java-version: "25"
      - run: .ci/run
        env:
          HOME: /root  # the scripts fill the cache below HOME, and Java looks below root's own directory
          LANG: C.UTF-8
