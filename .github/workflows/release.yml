# Builds the site, the portable folder and the package. See "Releases on GitHub" in docs/reference/sites.md.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: release

defaults:
  run:
    shell: bash

jobs:
  test:
    uses: ./.github/workflows/test.yml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false

      - name: Check the tag against the version
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(jq --raw-output .version package.json)"

      # Without a cached image: pull requests can read the cache, which has the image's signing keys, and the mirrors
      # may have dropped the sources of an older build.
      - uses: ./.github/actions/debian

      # First, because it has more packs: the demo then comes from the same image.
      - name: Build the portable folder
        run: in-debian npm run drydock -- site "$RUNNER_TEMP/drydock-portable" --portable --pack kubernetes

      - name: Build the demo
        run: in-debian npm run drydock -- site "$RUNNER_TEMP/drydock-site" --embed-origin any

      # Whoever publishes the image must provide the sources of its GPL software, so a missing one stops the release.
      - name: Collect the sources
        run: in-debian npm run drydock -- sources "$RUNNER_TEMP/drydock-sources"

      - name: Pack the package
        run: |
          mkdir "$RUNNER_TEMP/release"
          in-debian npm pack --pack-destination "$RUNNER_TEMP/release"

      - name: Take over what root has written
        working-directory: ${{ runner.temp }}
        run: sudo chown --recursive "$USER:" drydock-* release

      - name: Check the demo against GitHub Pages' limit of 1 GB
        run: |
          bytes=$(du --summarize --bytes --count-links "$RUNNER_TEMP/drydock-site" | cut -f1)
          if [ "$bytes" -gt 1000000000 ]; then
              echo "::error::The site has $bytes bytes, more than GitHub Pages allows. Leave out a pack or a course."
              exit 1
          fi

      - name: Pack the site, the portable folder and the sources
        working-directory: ${{ runner.temp }}
        run: |
          zip -qr release/drydock-site.zip drydock-site
          zip -qrm release/drydock-portable.zip drydock-portable
          # a release's file must be smaller than 2 GiB
          tar --create --remove-files drydock-sources | split --bytes 1900M --numeric-suffixes - release/drydock-sources.tar.

      - name: Write the checksums
        working-directory: ${{ runner.temp }}/release
        run: sha256sum drydock-* > SHA256SUMS

      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: ${{ runner.temp }}/release
          compression-level: 0
          retention-days: 7
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/drydock-site
          include-hidden-files: true

      - if: failure()
        uses: ./.github/actions/upload-logs
        with:
          name: logs-build

  release:
    if: github.ref_type == 'tag'
    needs: [test, build]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes drydock-* SHA256SUMS

  # After the release, which has the sources of what the demo distributes.
  demo:
    needs: release
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
      - name: Say how to use the image
        env:
          URL: ${{ steps.pages.outputs.page_url }}
        run: echo "Use its VM image with \`drydock image use $URL\`." >> "$GITHUB_STEP_SUMMARY"
