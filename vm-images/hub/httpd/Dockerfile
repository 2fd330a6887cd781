FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="httpd" \
      org.opencontainers.image.description="The Apache HTTP Server from Debian 13 (trixie) for linux/amd64, laid out as containers expect it; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/httpd.ts
COPY conf/ /usr/local/apache2/conf/
COPY htdocs/ /usr/local/apache2/htdocs/
COPY --chmod=755 bin/ /usr/local/apache2/bin/
ENV HTTPD_PREFIX=/usr/local/apache2 \
    HTTPD_VERSION=${VERSION} \
    PATH=/usr/local/apache2/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
WORKDIR /usr/local/apache2
EXPOSE 80
# lets connections end, then stops
STOPSIGNAL SIGWINCH
CMD ["httpd-foreground"]
