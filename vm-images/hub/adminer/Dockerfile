FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="adminer" \
      org.opencontainers.image.description="Adminer with PHP from Debian 13 (trixie) for linux/amd64, for MariaDB, MySQL, PostgreSQL and SQLite; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/adminer.ts
COPY --chmod=755 entrypoint.sh /usr/local/bin/
COPY index.php /var/www/html/
# answers several requests at a time
ENV ADMINER_VERSION=${VERSION} \
    PHP_CLI_SERVER_WORKERS=2
WORKDIR /var/www/html
EXPOSE 8080
USER adminer
ENTRYPOINT ["entrypoint.sh"]
CMD ["php", "-S", "[::]:8080", "-t", "/var/www/html"]
