# Debian, because the tests install its packages by name: Ubuntu has Chromium and Firefox only as snaps.
FROM node:22-bookworm

# The test cluster takes Kubernetes and Helm from conda-forge (tests/sandboxes/cluster).
COPY --from=mambaorg/micromamba:2.5.0 /bin/micromamba /usr/local/bin/micromamba

# The checkout belongs to the runner's user.
RUN git config --system safe.directory /drydock

WORKDIR /drydock
