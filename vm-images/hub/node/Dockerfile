FROM debian:trixie-slim
ARG VERSION
ARG YARN
LABEL org.opencontainers.image.title="node" \
      org.opencontainers.image.description="Node.js from Debian 13 (trixie) for linux/amd64 with npm, yarn and Corepack; of languages' data English and German; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/node.ts
COPY --chmod=755 docker-entrypoint.sh /usr/local/bin/
# the sandbox's authority, which Node.js does not look for where Debian keeps it
# node.lab has no signatures of npm's registry for Corepack to check. It still checks the hash in a packageManager field.
ENV NODE_VERSION=${VERSION} \
    YARN_VERSION=${YARN} \
    COREPACK_INTEGRITY_KEYS=0 \
    NODE_EXTRA_CA_CERTS=/usr/local/share/ca-certificates/drydock.crt
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["node"]
