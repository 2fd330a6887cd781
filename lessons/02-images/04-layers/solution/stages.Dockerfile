FROM busybox:1.37 AS words
COPY songs/ /build/songs/
COPY make-wordlist.sh /build/
RUN cd /build && sh make-wordlist.sh

FROM busybox:1.37
WORKDIR /srv/choir
COPY . .
COPY --from=words /build/words.txt .
CMD ["httpd", "-f", "-p", "8000"]
