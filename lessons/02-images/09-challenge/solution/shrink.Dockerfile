FROM busybox:1.37 AS builder
WORKDIR /ferry
COPY . .
RUN sh compile.sh {{line}} > timetable.txt

FROM busybox:1.37
WORKDIR /ferry
RUN mkdir log && chown nobody log
COPY app app
COPY --from=builder /ferry/timetable.txt .
COPY notices notices
ARG SEASON=2026
ENV SEASON=$SEASON
USER nobody
ENTRYPOINT ["sh", "app/departures.sh"]
CMD ["{{pier}}"]
