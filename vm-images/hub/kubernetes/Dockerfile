FROM scratch
ARG VERSION
LABEL org.opencontainers.image.title="kubernetes" \
      org.opencontainers.image.description="Kubernetes, its add-ons and Helm for linux/amd64, compiled by Drydock. A lesson's setup installs these files in the VM; the image runs no container" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.licenses="Apache-2.0 AND MIT"
COPY programs files pause /opt/kubernetes/
CMD ["/opt/kubernetes/kubectl", "version", "--client"]
