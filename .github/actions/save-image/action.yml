name: Save the VM image
description: Caches what has been built in the container of the action `debian`, which can restore it.

inputs:
  cache-key:
    description: The key of the new cache entry.
    required: true

runs:
  using: composite
  steps:
    # One archive, made as root: actions/cache runs as an ordinary user, and would lose the owners of the guest's files.
    # Only build outputs go in. With test-results, `npm test -- --all` would leave out what has passed before.
    - name: Pack the VM image
      shell: bash
      run: |
        folders=(stages images chunks pins toolchains)
        in-debian env --chdir /root/.cache/drydock mkdir --parents "${folders[@]}"
        in-debian tar --create --directory /root/.cache/drydock --numeric-owner --xattrs --sparse \
            --anchored --no-wildcards-match-slash --exclude '*/*.part' "${folders[@]}" |
            zstd --threads=0 > "$RUNNER_TEMP/image.tar.zst"
        bytes=$(stat --format %s "$RUNNER_TEMP/image.tar.zst")
        echo "The archive has $bytes bytes."
        if [ "$bytes" -gt 8000000000 ]; then
            echo "::warning::The VM image nearly fills the repository's cache of 10 GB. A job that finds it evicted builds its own."
        fi

    - uses: actions/cache/save@v5
      with:
        path: ${{ runner.temp }}/image.tar.zst
        key: ${{ inputs.cache-key }}
