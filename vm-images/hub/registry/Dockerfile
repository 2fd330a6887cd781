FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="registry" \
      org.opencontainers.image.description="The distribution project's registry from Debian 13 (trixie) for linux/amd64, without login; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/registry.ts
COPY config.yml /etc/docker/registry/config.yml
COPY --chmod=755 entrypoint.sh /entrypoint.sh
VOLUME /var/lib/registry
EXPOSE 5000
ENTRYPOINT ["/entrypoint.sh"]
CMD ["/etc/docker/registry/config.yml"]
