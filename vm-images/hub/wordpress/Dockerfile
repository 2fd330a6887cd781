FROM php:8.4-apache
ARG VERSION
LABEL org.opencontainers.image.title="wordpress" \
      org.opencontainers.image.description="WordPress from Debian 13 (trixie) on Drydock's php image for linux/amd64, with one theme and one language; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="php:8.4-apache"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/wordpress.ts
COPY --chown=www-data:www-data wp-config-docker.php /usr/src/wordpress/
COPY --chmod=755 docker-entrypoint.sh /usr/local/bin/
VOLUME /var/www/html
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["apache2-foreground"]
