FROM busybox:latest
COPY serve.sh /serve.sh
ARG VERSION
ENV VERSION=$VERSION
CMD ["sh", "/serve.sh"]
