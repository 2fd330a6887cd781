FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="rabbitmq" \
      org.opencontainers.image.description="RabbitMQ from Debian 13 (trixie) for linux/amd64 with its management plugin, laid out as containers expect it; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
RUN --mount=type=bind,source=packages,target=/packages --mount=type=bind,source=common,target=/common --mount=type=bind,source=missing-commands,target=/missing-commands --mount=type=bind,source=install.sh,target=/install.sh sh -eu /install.sh
COPY --chmod=755 bin/ /usr/local/sbin/
COPY --chmod=755 docker-entrypoint.sh /usr/local/bin/
COPY conf.d/ /etc/rabbitmq/conf.d/
# one processor, and no time spent waiting for work on it
ENV RABBITMQ_VERSION=${VERSION} \
    RABBITMQ_DATA_DIR=/var/lib/rabbitmq \
    RABBITMQ_LOGS=- \
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="+S 1:1 +SDio 1 +A 1 +sbwt none +sbwtdcpu none +sbwtdio none" \
    RABBITMQ_CTL_ERL_ARGS="+S 1:1 +SDio 1 +A 1 +sbwt none +sbwtdcpu none +sbwtdio none" \
    HOME=/var/lib/rabbitmq \
    LANG=C.UTF-8 LC_ALL=C.UTF-8 \
    PATH=/usr/local/sbin:/usr/local/bin:/usr/lib/rabbitmq/bin:/usr/sbin:/usr/bin:/sbin:/bin
VOLUME /var/lib/rabbitmq
EXPOSE 4369 5671 5672 15671 15672 15691 15692 25672
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["rabbitmq-server"]
