FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="memcached" \
      org.opencontainers.image.description="memcached from Debian 13 (trixie) for linux/amd64, set up as containers expect it; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/memcached.ts
COPY --chmod=755 docker-entrypoint.sh /usr/local/bin/
ENV MEMCACHED_VERSION=${VERSION}
EXPOSE 11211
USER memcache
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["memcached"]
