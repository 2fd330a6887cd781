FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="mariadb" \
      org.opencontainers.image.description="MariaDB server and client from Debian 13 (trixie) for linux/amd64 with its data folder made in advance; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
RUN --mount=type=bind,source=packages,target=/packages --mount=type=bind,source=common,target=/common --mount=type=bind,source=missing-commands,target=/missing-commands --mount=type=bind,source=container.cnf,target=/container.cnf --mount=type=bind,source=install.sh,target=/install.sh sh -eu /install.sh
COPY --chmod=755 docker-entrypoint.sh healthcheck.sh /usr/local/bin/
ENV MARIADB_VERSION=${VERSION} \
    LANG=C.UTF-8
VOLUME /var/lib/mysql
EXPOSE 3306
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mariadbd"]
