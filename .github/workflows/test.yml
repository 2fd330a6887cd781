# Runs `npm test`, the fixed set. weekly.yml has the slow suites, and systems.yml macOS, Windows and arm64.
name: Test

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false

      # The key only decides when to save. Each stage has a key of its own, so an older entry is safe to start from.
      - name: Choose the cache key
        id: cache
        env:
          HASH: ${{ hashFiles('package-lock.json', 'vm-images/**', 'src/image/**', 'src/machine/**', 'src/shared/**') }}
        run: echo "key=image-fixed-$HASH" >> "$GITHUB_OUTPUT"

      - id: debian
        uses: ./.github/actions/debian
        with:
          cache-key: ${{ steps.cache.outputs.key }}
          restore-keys: image-fixed-

      # Its own timeout leaves time to upload the logs.
      - name: Run the tests
        timeout-minutes: 120
        run: in-debian npm test

      - if: failure()
        uses: ./.github/actions/upload-logs
        with:
          name: logs

      # Only main saves: all pull requests can read its entries, and their own would crowd those out.
      - name: Remove earlier builds
        id: prune
        if: github.ref == 'refs/heads/main' && steps.debian.outputs.cache-hit != 'true'
        run: in-debian npm run drydock -- image prune --keep 1 --yes
      - if: steps.prune.outcome == 'success'
        uses: ./.github/actions/save-image
        with:
          cache-key: ${{ steps.cache.outputs.key }}
