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
