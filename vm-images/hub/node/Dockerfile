FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="node" \
      org.opencontainers.image.description="Node.js from Debian 13 (trixie) for linux/386 with npm and yarn; of languages' data English and German; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/node.ts
COPY --chmod=755 docker-entrypoint.sh /usr/local/bin/
# the sandbox's authority, which Node.js does not look for where Debian keeps it
ENV NODE_VERSION=${VERSION} \
    NODE_EXTRA_CA_CERTS=/usr/local/share/ca-certificates/drydock.crt
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["node"]
