/** What the sandbox's Docker Hub offers: the list from which the images are built. */
import { DrydockError } from "../../../shared/errors";

export const KUBERNETES_VERSION = "1.34.2";

export interface ContainerImage {
    /** The name that students type. Its tag, and the other tags, say what it contains. */
    ref: string;
    /** Folder in vm-images/hub; also names the image's list of packages. */
    folder: string;
    /** The Debian package whose version the image takes. */
    versionOf?: string;
    /** The image's version where no package has it. For docker/dockerfile: that of the front end in Debian's docker.io (BuildKit 0.25). */
    version?: string;
    /** Other tags of the same image; the full version is always one and need not be listed. */
    tags?: readonly string[];
    /** What the hub says about it in a search. */
    contents: string;
    /**
     * What the engine's store holds from the start: the image; its layers alone, so that a pull has nothing to unpack;
     * or nothing. Layers alone are for images of which more than 10 MB are packed above their base, and for those that
     * many lessons begin with.
     */
    preloaded: "image" | "layers" | "nothing";
    /** Tags of the same image with Alpine's commands: with the layer of alpine-like on top. */
    alpineLike?: readonly string[];
    /** Folder of its parent, where that is not debian:trixie-slim; "scratch" for none. */
    on?: string;
    /** Its pack, where that is not named after the image. */
    pack?: string;
    /** Folder of the image below, for one that has no folder of its own and only adds the layer of alpine-like. */
    below?: string;
}

export const nameOf = ({ ref }: Pick<ContainerImage, "ref">): string => ref.slice(0, ref.indexOf(":"));

/** In build order: each but the first two is based on debian:trixie-slim, or built in it; alpine-like takes its programs from busybox. */
export const containerImages: readonly ContainerImage[] = [
    {
        ref: "hello-world:latest",
        folder: "hello-world",
        on: "scratch",
        contents: "a greeting, Drydock's own",
        preloaded: "image",
    },
    {
        ref: "debian:trixie-slim",
        folder: "debian",
        on: "scratch",
        versionOf: "base-files",
        tags: ["13-slim"],
        contents: "Debian 13",
        preloaded: "image",
    },
    {
        ref: "busybox:latest",
        folder: "busybox",
        on: "scratch",
        versionOf: "busybox",
        tags: ["1.37"],
        contents: "BusyBox, the usual Unix commands in one static program",
        preloaded: "image",
    },
    {
        ref: "alpine-like:latest",
        folder: "alpine-like",
        contents: "Debian 13 with Alpine's commands: apk, adduser, BusyBox's shell",
        preloaded: "nothing",
    },
    {
        ref: "python:3.13-slim",
        folder: "python",
        versionOf: "python3.13",
        contents: "Python 3.13 and pip from Debian 13",
        alpineLike: ["3.13-alpine-like", "3-alpine-like"],
        preloaded: "image",
    },
    {
        ref: "python:3.13",
        folder: "python-full",
        pack: "python-full",
        on: "python",
        versionOf: "python3.13",
        tags: ["latest", "3", "3.13-trixie"],
        contents: "Python 3.13 from Debian 13 with venv, compilers, git and curl",
        preloaded: "layers",
    },
    {
        ref: "node:20-slim",
        folder: "node",
        versionOf: "nodejs",
        contents: "Node.js 20 from Debian 13, npm 10, yarn 1 and Corepack",
        alpineLike: ["20-alpine-like"],
        preloaded: "layers",
    },
    {
        ref: "node:20",
        folder: "node-full",
        pack: "node-full",
        on: "node",
        versionOf: "nodejs",
        contents: "Node.js 20 from Debian 13 with git, curl, Python and make",
        preloaded: "layers",
    },
    {
        ref: "astral/uv:latest",
        folder: "uv",
        version: "0.14.0",
        tags: ["0.14"],
        contents: "the Python package manager uv, to copy into an image",
        preloaded: "layers",
    },
    {
        ref: "astral/uv:python3.13-trixie-slim",
        folder: "uv-python",
        on: "python",
        contents: "the Python package manager uv, with Python 3.13 from Debian 13",
        preloaded: "layers",
    },
    {
        ref: "nginx:latest",
        folder: "nginx",
        versionOf: "nginx",
        tags: ["1.26"],
        contents: "the web server nginx from Debian 13",
        alpineLike: ["1.26-alpine-like", "alpine-like"],
        preloaded: "nothing",
    },
    {
        ref: "redis:latest",
        folder: "redis",
        versionOf: "redis-server",
        tags: ["8", "8.0"],
        contents: "the key-value store Redis from Debian 13",
        alpineLike: ["8-alpine-like", "alpine-like"],
        preloaded: "nothing",
    },
    {
        ref: "postgres:17",
        folder: "postgres",
        versionOf: "postgresql-17",
        contents: "the database PostgreSQL 17 from Debian 13, its cluster made in advance",
        alpineLike: ["17-alpine-like", "alpine-like"],
        preloaded: "layers",
    },
    {
        ref: "registry:2",
        folder: "registry",
        versionOf: "docker-registry",
        tags: ["latest", "2.8"],
        contents: "a registry of your own (distribution 2.8 from Debian 13), without login",
        preloaded: "nothing",
    },
    {
        ref: "gcc:latest",
        folder: "gcc",
        versionOf: "gcc-14",
        tags: ["14", "14.2"],
        contents: "the C and C++ compilers of GCC 14, and make, from Debian 13",
        preloaded: "layers",
    },
    {
        ref: "golang:1.24",
        folder: "golang",
        versionOf: "golang-1.24-src",
        tags: ["latest", "1", "1-trixie", "1.24-trixie", "trixie"],
        contents: "Go 1.24 from Debian 13, its standard library compiled",
        alpineLike: ["1.24-alpine-like", "alpine-like"],
        preloaded: "layers",
    },
    {
        ref: "openjdk:21",
        folder: "openjdk",
        versionOf: "openjdk-21-jdk-headless",
        tags: ["21-jdk"],
        contents: "OpenJDK 21 (HotSpot) from Debian 13, without windows",
        alpineLike: ["21-alpine-like"],
        preloaded: "layers",
    },
    {
        ref: "maven:3.9",
        folder: "maven",
        on: "openjdk",
        versionOf: "maven",
        tags: ["latest", "3"],
        contents: "Maven 3.9 and OpenJDK 21 from Debian 13",
        preloaded: "layers",
    },
    {
        ref: "caddy:2",
        folder: "caddy",
        versionOf: "caddy",
        tags: ["latest", "2.6"],
        contents: "the web server Caddy 2.6 from Debian 13",
        preloaded: "layers",
    },
    {
        ref: "prom/prometheus:latest",
        folder: "prometheus",
        versionOf: "prometheus",
        contents: "the monitoring system Prometheus 2.53 from Debian 13",
        preloaded: "layers",
    },
    {
        ref: "httpd:2.4",
        folder: "httpd",
        versionOf: "apache2-bin",
        tags: ["latest", "2"],
        contents: "the Apache HTTP Server 2.4 from Debian 13",
        alpineLike: ["2.4-alpine-like", "alpine-like"],
        preloaded: "nothing",
    },
    {
        ref: "mariadb:11",
        folder: "mariadb",
        versionOf: "mariadb-server-core",
        tags: ["latest", "11.8"],
        contents: "the database MariaDB 11.8 from Debian 13, its data folder made in advance",
        preloaded: "layers",
    },
    {
        ref: "php:8.4-apache",
        folder: "php",
        versionOf: "php8.4-cli",
        tags: ["8-apache", "apache"],
        contents: "PHP 8.4 in the Apache HTTP Server from Debian 13",
        preloaded: "layers",
    },
    {
        ref: "wordpress:6",
        folder: "wordpress",
        on: "php",
        versionOf: "wordpress",
        tags: ["latest", "6.8", "apache", "6-apache", "6.8-apache"],
        contents: "WordPress 6.8 from Debian 13 in the Apache HTTP Server, for a database in another container",
        preloaded: "layers",
    },
    {
        ref: "php:8.4-fpm",
        folder: "php-fpm",
        pack: "php-fpm",
        versionOf: "php8.4-cli",
        tags: ["8-fpm", "fpm"],
        contents: "PHP 8.4 from Debian 13 as a FastCGI server, PHP-FPM",
        preloaded: "layers",
    },
    {
        ref: "wordpress:6-fpm",
        folder: "wordpress-fpm",
        pack: "wordpress-fpm",
        on: "php-fpm",
        versionOf: "wordpress",
        tags: ["fpm", "6.8-fpm"],
        contents: "WordPress 6.8 from Debian 13 in PHP-FPM, for a web server and a database in other containers",
        preloaded: "layers",
    },
    {
        ref: "haproxy:3.0",
        folder: "haproxy",
        versionOf: "haproxy",
        tags: ["latest", "lts"],
        contents: "the load balancer HAProxy 3.0 from Debian 13",
        alpineLike: ["3.0-alpine-like", "alpine-like"],
        preloaded: "nothing",
    },
    {
        ref: "memcached:1.6",
        folder: "memcached",
        versionOf: "memcached",
        tags: ["latest", "1"],
        contents: "the memory cache memcached 1.6 from Debian 13",
        alpineLike: ["1.6-alpine-like", "alpine-like"],
        preloaded: "nothing",
    },
    {
        ref: "adminer:latest",
        folder: "adminer",
        versionOf: "adminer",
        tags: ["5"],
        contents: "Adminer, databases by the browser, from Debian 13",
        preloaded: "nothing",
    },
    {
        ref: "adminer:like-phpmyadmin",
        folder: "adminer-like-phpmyadmin",
        on: "adminer",
        contents: "Adminer with the port and the settings of phpMyAdmin's image",
        preloaded: "nothing",
    },
    {
        ref: "ruby:3.3",
        folder: "ruby",
        versionOf: "ruby3.3",
        tags: ["latest", "3", "3.3-slim", "slim"],
        contents: "Ruby 3.3, RubyGems and Bundler from Debian 13",
        alpineLike: ["3.3-alpine-like"],
        preloaded: "nothing",
    },
    {
        ref: "rabbitmq:4.0",
        folder: "rabbitmq",
        versionOf: "rabbitmq-server",
        tags: ["latest", "4", "4.0-management", "4-management", "management"],
        contents: "the message broker RabbitMQ 4.0 from Debian 13, its management plugin switched on",
        alpineLike: ["4.0-alpine-like", "alpine-like"],
        preloaded: "layers",
    },
    {
        ref: "etcd:3.5",
        folder: "etcd",
        versionOf: "etcd-server",
        tags: ["latest"],
        contents: "the consistent key-value store etcd 3.5 from Debian 13, and etcdctl",
        preloaded: "layers",
    },
    {
        ref: "nats:2.10",
        folder: "nats",
        versionOf: "nats-server",
        tags: ["latest", "2"],
        contents: "the message broker NATS 2.10 from Debian 13",
        preloaded: "layers",
    },
    {
        ref: "labstore:1",
        folder: "labstore",
        version: "1.0",
        tags: ["latest"],
        contents: "a key-value store, MapReduce and a message broker to read and to break, Drydock's own",
        preloaded: "layers",
    },
    {
        ref: "network-tools:latest",
        folder: "network-tools",
        contents: "a toolbox for networks: dig, curl, ip, ss, tcpdump, nc, ping, traceroute",
        preloaded: "nothing",
    },
    {
        ref: "sample-server:latest",
        folder: "sample-server",
        pack: "samples",
        contents: "a web server that stands in for the samples of the Kubernetes tutorials, Drydock's own",
        preloaded: "nothing",
    },
    {
        ref: "busybox:like-1.28",
        folder: "busybox-like-1.28",
        pack: "samples",
        on: "busybox",
        contents: "BusyBox with an nslookup that uses the search list, as that of 1.28 does",
        preloaded: "nothing",
    },
    {
        ref: "kubernetes:1.34",
        folder: "kubernetes",
        on: "scratch",
        version: KUBERNETES_VERSION,
        contents: "the programs of a Kubernetes cluster, which a lesson's setup installs in the VM",
        preloaded: "nothing",
    },
    {
        ref: "apache/kafka:4.1.1",
        folder: "kafka",
        on: "openjdk",
        version: "4.1.1",
        tags: ["latest"],
        contents: "the event log Apache Kafka 4.1 with its tools, and kcat",
        // its lesson starts from a checkpoint that has the layer; a new base would mean new checkpoints for all lessons
        preloaded: "nothing",
    },
    {
        ref: "cassandra:5.0",
        folder: "cassandra",
        on: "openjdk",
        version: "5.0.9",
        tags: ["latest", "5", "5.0.9"],
        contents: "the database Apache Cassandra 5.0 with cqlsh and nodetool",
        preloaded: "nothing",
    },
    {
        ref: "apache/hadoop:3.4.1",
        folder: "hadoop",
        pack: "hdfs",
        version: "3.4.1",
        tags: ["latest", "3", "3.4"],
        contents: "HDFS, the file system of Apache Hadoop 3.4, without YARN",
        preloaded: "nothing",
    },
    {
        ref: "apache/spark:4.0.1",
        folder: "spark",
        on: "hadoop",
        version: "4.0.1",
        tags: ["latest"],
        contents: "Apache Spark 4.0 with PySpark, and JupyterLab",
        preloaded: "nothing",
    },
    {
        ref: "mambaorg/micromamba:2",
        folder: "micromamba",
        pack: "conda",
        version: "2.9.0",
        tags: ["latest", "2.9"],
        contents: "the conda package manager micromamba from conda-forge, on Debian 13",
        preloaded: "nothing",
    },
    {
        ref: "docker/dockerfile:1",
        folder: "dockerfile",
        on: "scratch",
        version: "1.19",
        tags: ["latest", "1.19"],
        contents: "the engine's own Dockerfile front end (1.19), for # syntax lines",
        preloaded: "nothing",
    },
];

/** Those of the list with Alpine's commands, each after the two that it is made of. */
export const alpineLikeImages: readonly ContainerImage[] = containerImages.flatMap(
    ({ alpineLike: [first, ...tags] = [], folder, contents, versionOf, ref }) =>
        first === undefined
            ? []
            : [
                  {
                      ref: `${nameOf({ ref })}:${first}`,
                      folder: `${folder}-alpine-like`,
                      versionOf,
                      tags,
                      contents,
                      preloaded: "nothing",
                      below: folder,
                  },
              ],
);

/** All that the hub offers. */
export const offeredImages: readonly ContainerImage[] = [...containerImages, ...alpineLikeImages];

/** "library/nginx", "docker/dockerfile" */
export const repositoryOf = (image: Pick<ContainerImage, "ref">): string =>
    nameOf(image).includes("/") ? nameOf(image) : `library/${nameOf(image)}`;

/** A Debian package's version as its upstream project writes it: "5:8.0.2-3+deb13u2" is 8.0.2. */
export const upstreamVersion = (debianVersion: string): string =>
    debianVersion.replace(/^\d+:/, "").replace(/[-+~].*$/, "");

/** The version of Debian itself: base-files 13.8+deb13u7 is in Debian 13.7. */
export const debianRelease = (baseFiles: string): string =>
    /\+deb(\d+)u(\d+)/.exec(baseFiles)?.slice(1).join(".") ?? `${/^\d+/.exec(baseFiles)?.[0]}.0`;

/**
 * All names of an image: those in the list and, if it has a version, the full version with the variant of its first
 * name ("20.19.2-slim"). Throws "image.tag-untrue" for a listed tag that begins with another number.
 */
export function refsOf(image: ContainerImage, version: string | undefined): string[] {
    const tags = [image.ref.slice(image.ref.indexOf(":") + 1), ...(image.tags ?? [])];
    for (const tag of tags) {
        const number = /^\d[\d.]*/.exec(tag)?.[0];
        if (number !== undefined && !`${version}.`.startsWith(`${number}.`))
            throw new DrydockError(
                "image.tag-untrue",
                `${nameOf(image)}:${tag} would hold version ${version ?? "(none)"}.`,
                "Correct the tags in src/image/builder/stages/container-images.ts: a tag must match the version.",
            );
    }
    if (version !== undefined) tags.push(`${version}${/-[a-z].*$/.exec(tags[0]!)?.[0] ?? ""}`);
    return [...new Set(tags)].map(tag => `${nameOf(image)}:${tag}`);
}
