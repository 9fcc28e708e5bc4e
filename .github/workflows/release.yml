name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    container:
      image: swift:6.3-bookworm
      # The tests use network namespaces, loop devices and chroot.
      options: --privileged --init --volume /dev:/dev
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/run
      - run: tools/release
      - run: apt-get install -y --no-install-recommends help2man
      - run: tools/package
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ github.ref_name }}
          include-hidden-files: true
          path: |
            .build-release/files
            .build-release/packages

  # Only this job may write to the repository, and it runs none of the repository's code.
  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: ${{ github.ref_name }}
      - name: Attach the programs, packages and checksums to the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          (cd packages && sha256sum -- *.deb) >> files/SHA256SUMS
          if gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" --clobber files/* packages/*
          else
            gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes files/* packages/*
          fi
