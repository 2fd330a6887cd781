FROM busybox:1.37 AS words
COPY songs/ /work/songs/
COPY make-wordlist.sh /work/
RUN cd /work && sh make-wordlist.sh

FROM busybox:1.37
WORKDIR /srv/choir
COPY . .
COPY --from=words /work/words.txt .
CMD ["httpd", "-f", "-p", "8000"]
