import { adminer, likePhpMyAdmin } from "./web/adminer";
import { alpineLike } from "./bases/alpine-like";
import { busybox } from "./bases/busybox";
import { likeBusybox128 } from "./bases/busybox-like-1.28";
import { caddy } from "./web/caddy";
import { cassandra } from "./data/cassandra";
import { debian } from "./bases/debian";
import { dockerfile } from "./tools/dockerfile";
import { etcd } from "./data/etcd";
import { gcc } from "./languages/gcc";
import { golang } from "./languages/golang";
import { hadoop } from "./data/hadoop";
import { haproxy } from "./web/haproxy";
import { helloWorld } from "./bases/hello-world";
import { httpd } from "./web/httpd";
import { kafka } from "./data/kafka";
import { kubernetes } from "./tools/kubernetes";
import { labstore } from "./data/labstore";
import { mariadb } from "./data/mariadb";
import { maven } from "./languages/maven";
import { memcached } from "./data/memcached";
import { micromamba } from "./languages/micromamba";
import { nats } from "./data/nats";
import { networkTools } from "./tools/network-tools";
import { nginx } from "./web/nginx";
import { node } from "./languages/node";
import { nodeFull } from "./languages/node-full";
import { openjdk } from "./languages/openjdk";
import { php } from "./languages/php";
import { phpFpm } from "./languages/php-fpm";
import { postgres } from "./data/postgres";
import { prometheus } from "./tools/prometheus";
import { python } from "./languages/python";
import { pythonFull } from "./languages/python-full";
import { rabbitmq } from "./data/rabbitmq";
import type { PlanRecipe } from "./recipe";
import { redis } from "./data/redis";
import { registry } from "./tools/registry";
import { ruby } from "./languages/ruby";
import { sampleServer } from "./web/sample-server";
import { spark } from "./data/spark";
import { uv, uvWithPython } from "./languages/uv";
import { wordpress, wordpressFpm } from "./web/wordpress";

/** By the image's folder in vm-images/hub. */
export const recipes: Readonly<Record<string, PlanRecipe>> = {
    "hello-world": helloWorld,
    debian,
    busybox,
    python,
    "python-full": pythonFull,
    node,
    "node-full": nodeFull,
    uv,
    "uv-python": uvWithPython,
    "busybox-like-1.28": likeBusybox128,
    "adminer-like-phpmyadmin": likePhpMyAdmin,
    dockerfile,
    kubernetes,
    labstore,
    redis,
    nginx,
    registry,
    memcached,
    etcd,
    nats,
    haproxy,
    caddy,
    prometheus,
    "network-tools": networkTools,
    "sample-server": sampleServer,
    "alpine-like": alpineLike,
    postgres,
    httpd,
    gcc,
    adminer,
    php,
    wordpress,
    "php-fpm": phpFpm,
    "wordpress-fpm": wordpressFpm,
    ruby,
    golang,
    openjdk,
    maven,
    mariadb,
    rabbitmq,
    kafka,
    cassandra,
    hadoop,
    spark,
    micromamba,
};
