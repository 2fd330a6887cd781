FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="alpine-like" \
      org.opencontainers.image.description="Debian 13 (trixie) for linux/amd64 with Alpine's commands: BusyBox's shell and small programs, adduser, addgroup and an apk that asks debian.lab; built by Drydock, not Alpine Linux and not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
COPY --chmod=755 apk /usr/sbin/apk
COPY packages /usr/share/apk/packages
COPY --chmod=755 scripts/ /usr/share/apk/scripts/
# Only the layer of a stand-in puts these in PATH: src/sandbox/internet/hub/distributions/changes.ts
COPY --chmod=755 stand-in/ /usr/lib/drydock/alpine/
COPY --chmod=600 crontab /etc/crontabs/root
COPY repositories /etc/apk/repositories
# Drydock's builder runs this file of src/image/builder.
RUN recipes/alpine-like.ts
CMD ["/bin/sh"]
