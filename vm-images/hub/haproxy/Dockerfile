FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="haproxy" \
      org.opencontainers.image.description="HAProxy from Debian 13 (trixie) for linux/amd64, set up as containers expect it; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/haproxy.ts
COPY --chmod=755 docker-entrypoint.sh /usr/local/bin/
ENV HAPROXY_VERSION=${VERSION}
# lets connections end, then stops
STOPSIGNAL SIGUSR1
USER haproxy
WORKDIR /var/lib/haproxy
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["haproxy", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]
