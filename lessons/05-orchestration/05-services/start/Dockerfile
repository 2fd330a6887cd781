FROM busybox:latest
COPY menu.cgi /www/cgi-bin/index.cgi
RUN chmod +x /www/cgi-bin/index.cgi && mkdir /data && touch /data/orders
CMD ["httpd", "-f", "-p", "8080", "-h", "/www"]
