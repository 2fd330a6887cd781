FROM scratch
LABEL org.opencontainers.image.title="hello-world" \
      org.opencontainers.image.description="Drydock's own greeting program for linux/amd64; not the image of that name on Docker Hub" \
      org.opencontainers.image.licenses="MIT"
COPY hello /
CMD ["/hello"]
