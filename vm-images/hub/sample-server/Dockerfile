FROM debian:trixie-slim
LABEL org.opencontainers.image.title="sample-server" \
      org.opencontainers.image.description="A small web server of Drydock's own, which stands in for the sample images of the Kubernetes tutorials" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/sample-server.ts
COPY --chmod=755 sample-server /usr/local/bin/
EXPOSE 8080
ENTRYPOINT ["sample-server"]
