# Builds the VM image's core on the systems that `npm test` does not run on, and boots it.
name: Other systems

on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: systems-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  core:
    name: ${{ matrix.runner }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, windows-2025, ubuntu-24.04-arm]
    defaults:
      run:
        shell: bash
        # with a space, like many home folders
        working-directory: a checkout
    steps:
      - uses: actions/checkout@v6
        with:
          path: a checkout
          persist-credentials: false

      - uses: actions/setup-node@v6
        with:
          node-version: 22
          package-manager-cache: false
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"

      # Nothing is restored: the first build is what this tests.
      - name: Choose an empty cache
        run: echo "DRYDOCK_CACHE=$RUNNER_TEMP/a cache" >> "$GITHUB_ENV"

      - name: Build the core
        run: npm run drydock -- image build core

      - name: Boot it and run containers
        run: |
          npm run --silent drydock -- exec -- docker run --rm hello-world | grep "Hello from"
          npm run --silent drydock -- exec -- docker run --rm python:3.13-slim python --version | grep "Python 3"

      - name: Build the page
        run: npm run build

      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.runner }}-${{ github.run_attempt }}
          path: ${{ runner.temp }}/a cache/logs
          retention-days: 14
