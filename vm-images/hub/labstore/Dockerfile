FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="labstore" \
      org.opencontainers.image.description="A key-value store, MapReduce and a message broker, small enough to read, for the lessons on distributed systems; Drydock's own" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim" \
      org.opencontainers.image.licenses="MIT"
# one program, which looks at the name it was called by
COPY labstore /usr/local/bin/
# Drydock's builder runs this file of src/image/builder.
RUN recipes/labstore.ts
COPY source /usr/src/labstore
# no volume: a new container starts with an empty store, one that is started again has what it had
WORKDIR /usr/src/labstore
EXPOSE 7000
ENTRYPOINT ["labstore"]
