FROM busybox:1.37
COPY --chmod=755 app /app
ENV PATH=/app/bin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
