/**
 * The configuration of each image that the hub builds, whole: entrypoint, command, environment, ports, volumes, user, working folder and
 * stop signal, as the documentation of the image of that name has them. What is not named must not be there.
 */
export interface PromisedConfiguration {
    ref: string;
    entrypoint?: readonly string[];
    command?: readonly string[];
    user?: string;
    folder?: string;
    /** "80/tcp" */
    ports?: readonly string[];
    volumes?: readonly string[];
    stopSignal?: string;
    /** Besides PATH, if that is the usual one. "$VERSION" is the image's own version, "$PHP_VERSION" that of the image below. */
    variables?: Readonly<Record<string, string>>;
}

export const USUAL_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/** Every image that is built on debian:trixie-slim has these too. */
export const DEBIAN_VARIABLES = {
    SSL_CERT_FILE: "/etc/ssl/certs/ca-certificates.crt",
    UV_PYTHON_DOWNLOADS_JSON_URL: "http://python.lab/uv/pythons.json",
};

const HADOOP = {
    PATH: `${USUAL_PATH}:/opt/hadoop/bin`,
    JAVA_HOME: "/usr/lib/jvm/java-21-openjdk-amd64",
    HADOOP_HOME: "/opt/hadoop",
    HADOOP_CONF_DIR: "/etc/hadoop",
    LANG: "C.UTF-8",
};

const tcp = (...ports: number[]): string[] => ports.map(port => `${port}/tcp`);

export const configurations: readonly PromisedConfiguration[] = [
    { ref: "hello-world:latest", command: ["/hello"] },
    { ref: "debian:trixie-slim", command: ["bash"] },
    { ref: "busybox:latest", command: ["sh"] },
    { ref: "busybox:like-1.28", command: ["sh"] },
    { ref: "sample-server:latest", entrypoint: ["sample-server"], ports: tcp(8080) },
    { ref: "network-tools:latest", command: ["bash"] },
    { ref: "alpine-like:latest", command: ["/bin/sh"] },
    {
        ref: "python:3.13-slim",
        command: ["python3"],
        variables: {
            PYTHON_VERSION: "$VERSION",
            LANG: "C.UTF-8",
            REQUESTS_CA_BUNDLE: "/etc/ssl/certs/ca-certificates.crt",
        },
    },
    {
        ref: "python:3.13",
        command: ["python3"],
        variables: {
            PYTHON_VERSION: "$VERSION",
            LANG: "C.UTF-8",
            REQUESTS_CA_BUNDLE: "/etc/ssl/certs/ca-certificates.crt",
        },
    },
    {
        ref: "maven:3.9",
        command: ["mvn"],
        variables: {
            JAVA_HOME: "/usr/lib/jvm/java-21-openjdk-amd64",
            JAVA_VERSION: "$JAVA_VERSION",
            LANG: "C.UTF-8",
            MAVEN_HOME: "/usr/share/maven",
            MAVEN_CONFIG: "/root/.m2",
        },
    },
    {
        ref: "apache/kafka:4.1.1",
        command: ["/etc/kafka/docker/run"],
        user: "appuser",
        ports: tcp(9092),
        volumes: ["/etc/kafka/secrets", "/mnt/shared/config", "/var/lib/kafka/data"],
        variables: { JAVA_HOME: "/usr/lib/jvm/java-21-openjdk-amd64", JAVA_VERSION: "$JAVA_VERSION", LANG: "C.UTF-8" },
    },
    {
        ref: "cassandra:5.0",
        entrypoint: ["docker-entrypoint.sh"],
        command: ["cassandra", "-f"],
        ports: tcp(7000, 7001, 7199, 9042, 9160),
        volumes: ["/var/lib/cassandra"],
        variables: {
            PATH: `/opt/cassandra/bin:${USUAL_PATH}`,
            JAVA_HOME: "/usr/lib/jvm/java-21-openjdk-amd64",
            JAVA_VERSION: "$JAVA_VERSION",
            LANG: "C.UTF-8",
            CASSANDRA_HOME: "/opt/cassandra",
            CASSANDRA_CONF: "/etc/cassandra",
            CASSANDRA_VERSION: "$VERSION",
        },
    },
    {
        ref: "apache/hadoop:3.4.1",
        entrypoint: ["/opt/starter.sh"],
        command: ["bash"],
        user: "hadoop",
        folder: "/opt/hadoop",
        variables: HADOOP,
    },
    {
        ref: "apache/spark:4.0.1",
        entrypoint: ["/opt/starter.sh"],
        command: ["bash"],
        user: "spark",
        folder: "/opt/spark/work-dir",
        variables: { ...HADOOP, PATH: `${HADOOP.PATH}:/opt/spark/bin`, SPARK_HOME: "/opt/spark" },
    },
    {
        ref: "caddy:2",
        command: ["caddy", "run", "--config", "/etc/caddy/Caddyfile", "--adapter", "caddyfile"],
        folder: "/srv",
        ports: [...tcp(80, 443, 2019), "443/udp"],
        variables: { CADDY_VERSION: "$VERSION", XDG_CONFIG_HOME: "/config", XDG_DATA_HOME: "/data" },
    },
    {
        ref: "prom/prometheus:latest",
        entrypoint: ["/bin/prometheus"],
        command: ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"],
        user: "nobody",
        folder: "/prometheus",
        ports: tcp(9090),
        volumes: ["/prometheus"],
    },
    ...["node:20-slim", "node:20"].map(ref => ({
        ref,
        entrypoint: ["docker-entrypoint.sh"],
        command: ["node"],
        variables: {
            NODE_VERSION: "$VERSION",
            YARN_VERSION: "$YARN_VERSION",
            COREPACK_INTEGRITY_KEYS: "0",
            NODE_EXTRA_CA_CERTS: "/usr/local/share/ca-certificates/drydock.crt",
        },
    })),
    { ref: "astral/uv:latest", entrypoint: ["/uv"], folder: "/io" },
    {
        ref: "astral/uv:python3.13-trixie-slim",
        command: ["/usr/local/bin/uv"],
        variables: {
            PYTHON_VERSION: "$VERSION",
            LANG: "C.UTF-8",
            REQUESTS_CA_BUNDLE: "/etc/ssl/certs/ca-certificates.crt",
            UV_TOOL_BIN_DIR: "/usr/local/bin",
        },
    },
    {
        ref: "nginx:latest",
        entrypoint: ["/docker-entrypoint.sh"],
        command: ["nginx", "-g", "daemon off;"],
        ports: tcp(80),
        stopSignal: "SIGQUIT",
        variables: { NGINX_VERSION: "$VERSION" },
    },
    {
        ref: "redis:latest",
        entrypoint: ["docker-entrypoint.sh"],
        command: ["redis-server"],
        folder: "/data",
        ports: tcp(6379),
        volumes: ["/data"],
        variables: { REDIS_VERSION: "$VERSION" },
    },
    {
        ref: "postgres:17",
        entrypoint: ["docker-entrypoint.sh"],
        command: ["postgres"],
        ports: tcp(5432),
        volumes: ["/var/lib/postgresql/data"],
        stopSignal: "SIGINT",
        variables: {
            PATH: USUAL_PATH.replace("/usr/sbin", "/usr/lib/postgresql/17/bin:/usr/sbin"),
            LANG: "en_US.utf8",
            PG_MAJOR: "17",
            PG_VERSION: "$VERSION",
            PGDATA: "/var/lib/postgresql/data",
        },
    },
    {
        ref: "registry:2",
        entrypoint: ["/entrypoint.sh"],
        command: ["/etc/docker/registry/config.yml"],
        ports: tcp(5000),
        volumes: ["/var/lib/registry"],
    },
    { ref: "gcc:latest", command: ["bash"], variables: { GCC_VERSION: "$VERSION" } },
    {
        ref: "golang:1.24",
        command: ["bash"],
        folder: "/go",
        variables: {
            PATH: `/go/bin:/usr/local/go/bin:${USUAL_PATH}`,
            GOLANG_VERSION: "$VERSION",
            GOTOOLCHAIN: "local",
            GOPATH: "/go",
            CGO_ENABLED: "0",
        },
    },
    {
        ref: "openjdk:21",
        command: ["jshell"],
        variables: { JAVA_HOME: "/usr/lib/jvm/java-21-openjdk-amd64", JAVA_VERSION: "$VERSION", LANG: "C.UTF-8" },
    },
    {
        ref: "httpd:2.4",
        command: ["httpd-foreground"],
        folder: "/usr/local/apache2",
        ports: tcp(80),
        stopSignal: "SIGWINCH",
        variables: {
            PATH: `/usr/local/apache2/bin:${USUAL_PATH}`,
            HTTPD_PREFIX: "/usr/local/apache2",
            HTTPD_VERSION: "$VERSION",
        },
    },
    {
        ref: "mariadb:11",
        entrypoint: ["docker-entrypoint.sh"],
        command: ["mariadbd"],
        ports: tcp(3306),
        volumes: ["/var/lib/mysql"],
        variables: { MARIADB_VERSION: "$VERSION", LANG: "C.UTF-8" },
    },
    {
        ref: "php:8.4-apache",
        entrypoint: ["docker-php-entrypoint"],
        command: ["apache2-foreground"],
        folder: "/var/www/html",
        ports: tcp(80),
        stopSignal: "SIGWINCH",
        variables: {
            PHP_VERSION: "$VERSION",
            PHP_INI_DIR: "/usr/local/etc/php",
            PHP_INI_SCAN_DIR: "/usr/local/etc/php/conf.d",
            PHPRC: "/usr/local/etc/php",
            APACHE_CONFDIR: "/etc/apache2",
            APACHE_ENVVARS: "/etc/apache2/envvars",
        },
    },
    {
        ref: "php:8.4-fpm",
        entrypoint: ["docker-php-entrypoint"],
        command: ["php-fpm"],
        folder: "/var/www/html",
        ports: tcp(9000),
        stopSignal: "SIGQUIT",
        variables: {
            PHP_VERSION: "$VERSION",
            PHP_INI_DIR: "/usr/local/etc/php",
            PHP_INI_SCAN_DIR: "/usr/local/etc/php/conf.d",
            PHPRC: "/usr/local/etc/php",
        },
    },
    {
        ref: "wordpress:6-fpm",
        entrypoint: ["docker-entrypoint.sh"],
        command: ["php-fpm"],
        folder: "/var/www/html",
        ports: tcp(9000),
        volumes: ["/var/www/html"],
        stopSignal: "SIGQUIT",
        variables: {
            PHP_VERSION: "$PHP_VERSION",
            PHP_INI_DIR: "/usr/local/etc/php",
            PHP_INI_SCAN_DIR: "/usr/local/etc/php/conf.d",
            PHPRC: "/usr/local/etc/php",
        },
    },
    {
        ref: "wordpress:6",
        entrypoint: ["docker-entrypoint.sh"],
        command: ["apache2-foreground"],
        folder: "/var/www/html",
        ports: tcp(80),
        volumes: ["/var/www/html"],
        stopSignal: "SIGWINCH",
        variables: {
            PHP_VERSION: "$PHP_VERSION",
            PHP_INI_DIR: "/usr/local/etc/php",
            PHP_INI_SCAN_DIR: "/usr/local/etc/php/conf.d",
            PHPRC: "/usr/local/etc/php",
            APACHE_CONFDIR: "/etc/apache2",
            APACHE_ENVVARS: "/etc/apache2/envvars",
        },
    },
    {
        ref: "haproxy:3.0",
        entrypoint: ["docker-entrypoint.sh"],
        command: ["haproxy", "-f", "/usr/local/etc/haproxy/haproxy.cfg"],
        user: "haproxy",
        folder: "/var/lib/haproxy",
        stopSignal: "SIGUSR1",
        variables: { HAPROXY_VERSION: "$VERSION" },
    },
    {
        ref: "mambaorg/micromamba:2",
        entrypoint: ["/usr/local/bin/_entrypoint.sh"],
        command: ["/bin/bash"],
        user: "mambauser",
        folder: "/tmp",
        variables: {
            ENV_NAME: "base",
            MAMBA_EXE: "/bin/micromamba",
            MAMBA_ROOT_PREFIX: "/opt/conda",
            MAMBA_USER: "mambauser",
            MAMBA_USER_ID: "57439",
            MAMBA_USER_GID: "57439",
        },
    },
    {
        ref: "memcached:1.6",
        entrypoint: ["docker-entrypoint.sh"],
        command: ["memcached"],
        user: "memcache",
        ports: tcp(11211),
        variables: { MEMCACHED_VERSION: "$VERSION" },
    },
    {
        ref: "adminer:latest",
        entrypoint: ["entrypoint.sh"],
        command: ["php", "-S", "[::]:8080", "-t", "/var/www/html"],
        user: "adminer",
        folder: "/var/www/html",
        ports: tcp(8080),
        variables: { ADMINER_VERSION: "$VERSION", PHP_CLI_SERVER_WORKERS: "2" },
    },
    {
        ref: "adminer:like-phpmyadmin",
        entrypoint: ["like-phpmyadmin.sh"],
        command: ["php", "-S", "[::]:80", "-t", "/var/www/html"],
        user: "adminer",
        folder: "/var/www/html",
        ports: tcp(80, 8080),
        variables: { ADMINER_VERSION: "$VERSION", PHP_CLI_SERVER_WORKERS: "2" },
    },
    {
        ref: "ruby:3.3",
        command: ["irb"],
        variables: {
            PATH: `/usr/local/bundle/bin:${USUAL_PATH}`,
            LANG: "C.UTF-8",
            RUBY_VERSION: "$VERSION",
            GEM_HOME: "/usr/local/bundle",
            BUNDLE_SILENCE_ROOT_WARNING: "1",
            BUNDLE_VERSION: "system",
            BUNDLE_APP_CONFIG: "/usr/local/bundle",
        },
    },
    {
        ref: "rabbitmq:4.0",
        entrypoint: ["docker-entrypoint.sh"],
        command: ["rabbitmq-server"],
        ports: tcp(4369, 5671, 5672, 15671, 15672, 15691, 15692, 25672),
        volumes: ["/var/lib/rabbitmq"],
        variables: {
            PATH: USUAL_PATH.replace("/usr/sbin", "/usr/lib/rabbitmq/bin:/usr/sbin"),
            HOME: "/var/lib/rabbitmq",
            LANG: "C.UTF-8",
            LC_ALL: "C.UTF-8",
            RABBITMQ_VERSION: "$VERSION",
            RABBITMQ_DATA_DIR: "/var/lib/rabbitmq",
            RABBITMQ_LOGS: "-",
            RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: "+S 1:1 +SDio 1 +A 1 +sbwt none +sbwtdcpu none +sbwtdio none",
            RABBITMQ_CTL_ERL_ARGS: "+S 1:1 +SDio 1 +A 1 +sbwt none +sbwtdcpu none +sbwtdio none",
        },
    },
    {
        ref: "etcd:3.5",
        entrypoint: ["docker-entrypoint.sh"],
        command: ["etcd"],
        ports: tcp(2379, 2380),
        volumes: ["/etcd-data"],
        variables: { ETCD_VERSION: "$VERSION", ETCD_DATA_DIR: "/etcd-data" },
    },
    {
        ref: "nats:2.10",
        entrypoint: ["docker-entrypoint.sh"],
        command: ["nats-server", "--config", "/etc/nats/nats-server.conf"],
        ports: tcp(4222, 6222, 8222),
        variables: { NATS_SERVER: "$VERSION" },
    },
    { ref: "labstore:1", entrypoint: ["labstore"], folder: "/usr/src/labstore", ports: tcp(7000) },
    { ref: "kubernetes:1.34", command: ["/opt/kubernetes/kubectl", "version", "--client"] },
    { ref: "docker/dockerfile:1", entrypoint: ["/bin/dockerfile-frontend"] },
];
