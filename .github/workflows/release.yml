# SPDX-License-Identifier: MIT
# For a tag vX.Y.Z, builds the artifacts of tools/release.sh on Debian 12 and the command on macOS, and attaches them to
# the tag's release.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    container:
      image: debian:12
      options: --init
    env:
      DEBIAN_FRONTEND: noninteractive
      LANG: C.UTF-8
      KPARSE_MAINTAINER: ${{ vars.KPARSE_MAINTAINER }}
    steps:
      - name: Install git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Check that the tag names the version in CMakeLists.txt
        run: grep -Fw "project(kparse VERSION ${GITHUB_REF_NAME#v}" CMakeLists.txt
      - uses: mamba-org/setup-micromamba@v3 # The scripts install GCC, CMake and Python with it.
      - run: tools/release.sh
      - name: Take the release notes from the changelog
        run: |
          awk -v heading="## ${GITHUB_REF_NAME#v}" '/^## / { inside = $0 == heading; next } inside' CHANGELOG.md |
            sed "s|](docs/|]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/docs/|g" >build/notes.md
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: |
            build/artifacts
            build/notes.md
          if-no-files-found: error

  macos:
    runs-on: macos-15 # Homebrew's libraries make this the oldest macOS that the command runs on.
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: tools/demo.sh
      - run: .github/bundle-macos.sh "build/kparse-${GITHUB_REF_NAME#v}-macos-arm64"
      - uses: actions/upload-artifact@v7
        with:
          name: macos
          path: build/kparse-*-macos-arm64.tar.gz
          if-no-files-found: error

  # A job of its own, so that the build and what it downloads have no permission to write.
  publish:
    needs: [build, macos]
    # Homebrew's versions change without notice, which must not hold back the other artifacts.
    if: ${{ !cancelled() && needs.build.result == 'success' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - uses: actions/download-artifact@v8
        if: needs.macos.result == 'success'
        with:
          name: macos
          path: artifacts
      - run: sha256sum kparse-*-macos-arm64.tar.gz >>SHA256SUMS
        if: needs.macos.result == 'success'
        working-directory: artifacts
      - run: sha256sum --check SHA256SUMS
        working-directory: artifacts
      - name: Attach the artifacts
        run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" artifacts/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" artifacts/* --verify-tag --title "kparse ${GITHUB_REF_NAME#v}" --notes-file notes.md
          fi
