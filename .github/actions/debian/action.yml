# Not a job's `container:`, because the runner itself must be prepared too.
name: Start Debian
description: >-
  Starts a privileged Debian container for the command `in-debian`, with the checkout at /drydock and $RUNNER_TEMP at
  its own path. Optionally restores a VM image that save-image has cached.

inputs:
  cache-key:
    description: The cache entry to restore. Without it, Drydock's cache starts empty.
  restore-keys:
    description: Key prefixes to fall back on, one on each line.

outputs:
  cache-hit:
    description: "'true' if the entry with exactly this key was restored."
    value: ${{ steps.restore.outputs.cache-hit }}

runs:
  using: composite
  steps:
    # GitHub guarantees 14 GB, and the build alone takes 10. These toolchains take more than 20.
    - name: Free disk space
      shell: bash
      run: |
        sudo rm -rf /usr/local/lib/android /usr/local/.ghcup /usr/share/dotnet /usr/share/swift /opt/hostedtoolcache/CodeQL
        df --human-readable /

    # --cgroupns: tests/sandboxes/isolated.sh creates a cgroup beside its own.
    # /dev: the native guest needs loop devices that appear after the start.
    # Volumes: the build and the tests mount overlays there, whose upper layer cannot be on Docker's overlay.
    - name: Start the container
      shell: bash
      run: |
        docker build --tag drydock "$GITHUB_ACTION_PATH"
        docker run --detach --name drydock --init --privileged --cgroupns host \
            --env CI \
            --volume /dev:/dev \
            --volume /tmp --volume /var/tmp --volume /root/.cache/drydock \
            --volume "$GITHUB_WORKSPACE:/drydock" --volume "$RUNNER_TEMP:$RUNNER_TEMP" \
            drydock sleep infinity
        echo "$GITHUB_ACTION_PATH/bin" >> "$GITHUB_PATH"

    # Only now: `docker build` needs Docker's AppArmor profile, and BuildKit does not load it again once it is gone.
    - name: Prepare the kernel for nested container engines
      shell: bash
      run: |
        # an engine in the container cannot load modules
        sudo modprobe --all overlay br_netfilter
        # Ubuntu's AppArmor restricts user namespaces, which sandboxes need
        sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
        # its profiles attach by path, so they would also confine the native guest's programs, such as tcpdump
        sudo aa-teardown || echo "::warning::Some AppArmor profiles are still loaded."

    - name: Install the build's tools
      shell: bash
      run: |
        # the first command installs the npm packages, and says so on standard output
        in-debian npm run drydock -- --help > /dev/null
        in-debian apt-get update
        in-debian npm run --silent drydock -- image packages |
            in-debian env DEBIAN_FRONTEND=noninteractive xargs apt-get install --yes --no-install-recommends

    - id: restore
      if: inputs.cache-key != ''
      uses: actions/cache/restore@v5
      with:
        path: ${{ runner.temp }}/image.tar.zst
        key: ${{ inputs.cache-key }}
        restore-keys: ${{ inputs.restore-keys }}

    - name: Unpack the VM image
      if: steps.restore.outputs.cache-matched-key != ''
      shell: bash
      run: |
        zstd --decompress --stdout "$RUNNER_TEMP/image.tar.zst" |
            in-debian tar --extract --directory /root/.cache/drydock --numeric-owner --xattrs --xattrs-include '*'
        rm "$RUNNER_TEMP/image.tar.zst"
