# Debian, because the tests install its packages by name: Ubuntu has Chromium and Firefox only as snaps.
FROM node:22-bookworm

# The test cluster takes Kubernetes and Helm from conda-forge (tests/sandboxes/cluster).
COPY --from=mambaorg/micromamba:2.5.0 /bin/micromamba /usr/local/bin/micromamba

# The VM image contains this system's C library, and Debian's mirrors have the source of the current version only.
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get upgrade --yes

# The checkout belongs to the runner's user.
RUN git config --system safe.directory /drydock

WORKDIR /drydock
