FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="nginx" \
      org.opencontainers.image.description="nginx from Debian 13 (trixie) for linux/amd64, set up as containers expect it; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/nginx.ts
COPY etc/ /etc/
COPY etc/nginx/conf.d/default.conf /usr/share/nginx/
COPY --chmod=755 nginx /usr/local/sbin/
COPY --chmod=755 service /etc/init.d/nginx
COPY html/ /usr/share/nginx/html/
COPY --chmod=755 docker-entrypoint.sh /
COPY --chmod=755 entrypoint.d/ /docker-entrypoint.d/
ENV NGINX_VERSION=${VERSION}
EXPOSE 80
STOPSIGNAL SIGQUIT
ENTRYPOINT ["/docker-entrypoint.sh"]
CMD ["nginx", "-g", "daemon off;"]
