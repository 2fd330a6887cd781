FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="postgres" \
      org.opencontainers.image.description="PostgreSQL from Debian 13 (trixie) for linux/amd64 with a database cluster made in advance, without compilation of queries (JIT); built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/postgres.ts
COPY --chmod=755 docker-entrypoint.sh /usr/local/bin/
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/lib/postgresql/17/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    LANG=en_US.utf8 \
    PG_MAJOR=17 \
    PG_VERSION=${VERSION} \
    PGDATA=/var/lib/postgresql/data
VOLUME /var/lib/postgresql/data
EXPOSE 5432
# fast shutdown: clients are sent away, what was committed is kept
STOPSIGNAL SIGINT
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["postgres"]
