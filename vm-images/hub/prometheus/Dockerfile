FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="prom/prometheus" \
      org.opencontainers.image.description="the monitoring system Prometheus from Debian 13 (trixie) for linux/amd64; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/prometheus.ts
USER nobody
EXPOSE 9090
VOLUME /prometheus
WORKDIR /prometheus
ENTRYPOINT ["/bin/prometheus"]
CMD ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"]
