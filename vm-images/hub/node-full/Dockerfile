FROM node:20-slim
ARG VERSION
LABEL org.opencontainers.image.title="node" \
      org.opencontainers.image.description="Node.js with git, Python and common tools from Debian 13 (trixie) for linux/amd64; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="node:20-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/node-full.ts
