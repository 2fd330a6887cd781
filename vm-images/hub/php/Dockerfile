FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="php" \
      org.opencontainers.image.description="PHP in the Apache HTTP Server from Debian 13 (trixie) for linux/amd64, laid out as containers expect it; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/php.ts
COPY --chmod=755 bin/ /usr/local/bin/
ENV PHP_VERSION=${VERSION} \
    PHP_INI_DIR=/usr/local/etc/php \
    PHP_INI_SCAN_DIR=/usr/local/etc/php/conf.d \
    PHPRC=/usr/local/etc/php \
    APACHE_CONFDIR=/etc/apache2 \
    APACHE_ENVVARS=/etc/apache2/envvars
WORKDIR /var/www/html
EXPOSE 80
# lets connections end, then stops
STOPSIGNAL SIGWINCH
ENTRYPOINT ["docker-php-entrypoint"]
CMD ["apache2-foreground"]
