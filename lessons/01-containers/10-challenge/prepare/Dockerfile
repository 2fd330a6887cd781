FROM busybox
COPY rootfs/ /
