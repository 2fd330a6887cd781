FROM busybox:1.37
WORKDIR /srv
COPY ./ ./
RUN sh compile.sh {{line}} > timetable.txt && mkdir -m 777 log && rm -r data

FROM scratch
COPY --from=0 / /
WORKDIR /srv
ARG SEASON
ENV SEASON=${SEASON:-2026}
USER 1000:1000
ENTRYPOINT ["sh", "-c", "exec sh app/departures.sh ${1:-{{pier}}}", "board"]
