FROM debian:trixie-slim
LABEL org.opencontainers.image.title="network-tools" \
      org.opencontainers.image.description="dig, ip, ss, tcpdump and other network tools from Debian 13 (trixie) for linux/amd64; a selection of Drydock's own" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/network-tools.ts
CMD ["bash"]
