FROM busybox:1.37
WORKDIR /ferry
COPY . .
RUN sh compile.sh {{line}} > timetable.txt
RUN mkdir log && chown nobody log
ARG SEASON=2026
ENV SEASON=$SEASON
USER nobody
ENTRYPOINT ["sh", "app/departures.sh"]
CMD ["{{pier}}"]
