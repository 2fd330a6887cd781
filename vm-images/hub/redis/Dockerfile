FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="redis" \
      org.opencontainers.image.description="Redis from Debian 13 (trixie) for linux/amd64, without a password and open to its network as containers expect it; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/redis.ts
COPY --chmod=755 docker-entrypoint.sh redis-server /usr/local/bin/
ENV REDIS_VERSION=${VERSION}
VOLUME /data
WORKDIR /data
EXPOSE 6379
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["redis-server"]
