# Publishes the version that a tag names: docs/development/releasing.md. The jobs that build have no right to publish, and the jobs that
# publish build nothing.
name: release
on:
  push:
    tags: ["v*"]

permissions: {}

concurrency:
  group: release-${{ github.ref }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: .ci/release/check "$GITHUB_REF_NAME"

  verify:
    needs: check
    permissions:
      contents: read
    uses: ./.github/workflows/verify.yml

  build:
    needs: check
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: .ci/release/executable
      - run: .ci/release/packages
      - run: .ci/release/images
      - uses: actions/upload-artifact@v7
        with:
          name: built-${{ matrix.architecture }}
          path: target/release
          if-no-files-found: error
          retention-days: 7

  push:
    needs: [verify, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: built-*
          path: target/release
          merge-multiple: true
      - run: .ci/release/push
        env:
          REGISTRY: ghcr.io
          REGISTRY_TOKEN: ${{ github.token }}
      - uses: actions/upload-artifact@v7
        with:
          name: assets
          path: target/release/assets
          if-no-files-found: error
          retention-days: 7

  publish:
    needs: push
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: assets
          path: target/release/assets
      - run: .ci/release/assemble
      - run: .ci/release/publish
        env:
          GH_TOKEN: ${{ github.token }}
