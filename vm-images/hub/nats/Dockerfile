FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="nats" \
      org.opencontainers.image.description="the message broker NATS from Debian 13 (trixie) for linux/amd64, set up as containers expect it; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/nats.ts
COPY nats-server.conf /etc/nats/
COPY --chmod=755 docker-entrypoint.sh /usr/local/bin/
ENV NATS_SERVER=${VERSION}
EXPOSE 4222 6222 8222
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["nats-server", "--config", "/etc/nats/nats-server.conf"]
