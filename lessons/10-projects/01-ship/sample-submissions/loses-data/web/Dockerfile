FROM node:20-slim AS build
WORKDIR /web
COPY build.mjs .
COPY src src
RUN node build.mjs

FROM nginx:1.26
COPY nginx.conf /etc/nginx/conf.d/default.conf
COPY --from=build /web/dist /usr/share/nginx/html
