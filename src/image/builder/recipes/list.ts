import { adminer, likePhpMyAdmin } from "./adminer";
import { alpineLike } from "./alpine-like";
import { busybox, likeBusybox128 } from "./busybox";
import { caddy } from "./caddy";
import { cassandra } from "./cassandra";
import { debian } from "./debian";
import { dockerfile } from "./dockerfile";
import { etcd } from "./etcd";
import { gcc } from "./gcc";
import { golang } from "./golang";
import { hadoop } from "./hadoop";
import { haproxy } from "./haproxy";
import { helloWorld } from "./hello-world";
import { httpd } from "./httpd";
import { kafka } from "./kafka";
import { kubernetes } from "./kubernetes";
import { labstore } from "./labstore";
import { mariadb } from "./mariadb";
import { maven } from "./maven";
import { memcached } from "./memcached";
import { micromamba } from "./micromamba";
import { nats } from "./nats";
import { networkTools } from "./network-tools";
import { nginx } from "./nginx";
import { node } from "./node";
import { nodeFull } from "./node-full";
import { openjdk } from "./openjdk";
import { php } from "./php";
import { phpFpm } from "./php-fpm";
import { postgres } from "./postgres";
import { prometheus } from "./prometheus";
import { python } from "./python";
import { pythonFull } from "./python-full";
import { rabbitmq } from "./rabbitmq";
import type { PlanRecipe } from "./recipe";
import { redis } from "./redis";
import { registry } from "./registry";
import { ruby } from "./ruby";
import { sampleServer } from "./sample-server";
import { spark } from "./spark";
import { uv, uvWithPython } from "./uv";
import { wordpress, wordpressFpm } from "./wordpress";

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
