# Tests a tag, and attaches the files of bin/release to a draft release.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
      - name: Compare the tag with the version
        run: |
          if [ "$GITHUB_REF_NAME" != "v$(bin/version)" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the version is $(bin/version)."
            exit 1
          fi

  test:
    needs: version
    uses: ./.github/workflows/ci.yaml
    with:
      full: true

  draft:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: azure/setup-helm@v4
      - run: .ci/maven-directory >>"$GITHUB_PATH"
      - run: bin/release
      - name: Create the draft
        env:
          GH_TOKEN: ${{ github.token }}
          SOURCES: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.ref_name }}
        run: |
          gh release create "$GITHUB_REF_NAME" target/release/* --draft --verify-tag --title "Murmur $(bin/version)" \
            --notes "Read the [changelog](${SOURCES}/src/docs/reference/changelog.md) before you upgrade."
