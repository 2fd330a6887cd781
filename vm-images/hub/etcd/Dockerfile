FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="etcd" \
      org.opencontainers.image.description="etcd and etcdctl from Debian 13 (trixie) for linux/amd64, set up as containers expect it; built from Debian's packages by Drydock. Upstream's own images are at quay.io/coreos/etcd" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/etcd.ts
COPY --chmod=755 docker-entrypoint.sh /usr/local/bin/
ENV ETCD_VERSION=${VERSION} ETCD_DATA_DIR=/etcd-data
VOLUME /etcd-data
EXPOSE 2379 2380
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["etcd"]
