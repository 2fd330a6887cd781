# Runs every suite whole, and every lesson in the VM. tests/unit/workflows.test.ts checks that the matrix omits nothing.
name: Weekly

on:
  schedule:
    # not on the hour, when GitHub delays or drops scheduled runs
    - cron: "23 2 * * 6"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: weekly-${{ github.ref }}

defaults:
  run:
    shell: bash

env:
  # Each commit builds from nothing. That tests the first build, and keeps earlier bases out of the cache's 10 GB.
  CACHE_PREFIX: image-all-${{ github.sha }}-

jobs:
  # Once for all jobs, several of which need every cluster's checkpoint: those take hours.
  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - id: debian
        uses: ./.github/actions/debian
        with:
          cache-key: ${{ env.CACHE_PREFIX }}complete
          restore-keys: ${{ env.CACHE_PREFIX }}

      # A step's timeout would leave the build running in the container while its output is saved.
      - name: Build all packs and checkpoints
        id: build
        if: steps.debian.outputs.cache-hit != 'true'
        run: in-debian timeout --kill-after 2m 320m npm run drydock -- image build --all

      - if: failure()
        uses: ./.github/actions/upload-logs
        with:
          name: logs-image

      # Also after a failure: the jobs below, or another attempt, continue from the finished stages.
      - if: ${{ !cancelled() && steps.build.outcome != 'skipped' }}
        uses: ./.github/actions/save-image
        with:
          cache-key: >-
            ${{ env.CACHE_PREFIX }}${{ steps.build.outcome == 'success' && 'complete'
            || format('partial-{0}-{1}', github.run_id, github.run_attempt) }}

  test:
    name: ${{ matrix.name }}
    needs: image
    # one broken pack must not hide the results of the suites that do not need it
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        # GitHub stops a job after 6 hours, and each cause of a drill takes a run in the VM, so the larger parts have a job each.
        include:
          - name: code
            arguments: --only types,style,unit,integration,agent,conformance,lint
          - name: machine
            arguments: --only machine
          - name: images-and-courses
            arguments: --only promises,courses
          - name: e2e
            arguments: --only e2e
          - name: deployments
            arguments: --only deployments
          - name: endurance
            arguments: --only endurance
          - name: lessons-containers
            arguments: lessons/01-containers
          - name: lessons-images
            arguments: lessons/02-images
          - name: lessons-compose
            arguments: lessons/03-compose
          - name: lessons-distributed
            arguments: lessons/04-distributed
          - name: lessons-production-algorithms
            arguments: lessons/08-production lessons/09-algorithms
          - name: lessons-orchestration
            arguments: lessons/05-orchestration
          - name: lessons-data
            arguments: lessons/06-data
          - name: lessons-kubernetes
            arguments: lessons/07-kubernetes
          - name: lessons-projects
            arguments: lessons/10-projects/01-ship lessons/10-projects/03-kv-store
          - name: lessons-project-pipeline
            arguments: lessons/10-projects/02-pipeline
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/debian
        with:
          cache-key: ${{ env.CACHE_PREFIX }}complete
          restore-keys: ${{ env.CACHE_PREFIX }}

      # A timeout instead of --budget, with which a job that has outgrown its time would pass.
      - name: Run the tests
        timeout-minutes: 330
        run: in-debian npm test -- --all ${{ matrix.arguments }}

      - if: failure()
        uses: ./.github/actions/upload-logs
        with:
          name: logs-${{ matrix.name }}
