{{season-above}}FROM busybox:1.37
WORKDIR /ferry
COPY . .
RUN sh compile.sh {{line}} > timetable.txt
RUN rm -r {{leak-deleted}}
RUN mkdir log
{{season-below}}
{{start-before}}{{pier}}{{start-after}}
