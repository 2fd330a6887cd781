/** What fails with the official nginx, redis, httpd, php and rabbitmq fails here too, and their less usual settings work. */
// @tests-packs nginx redis httpd php rabbitmq apt
import { fails, FRESH, prints, refused, started } from "./containers";
import { has, logs, procps } from "./contracts";
import { keepPromises } from "./test-contracts";

const SITE = "-v /tmp/p/site.conf:/etc/nginx/conf.d/default.conf";
const ANSWERS = "curl -s -o /dev/null localhost";
const status = (path: string) => `docker exec first curl -s -o /dev/null -w '%{http_code}' localhost${path}`;

const PING = "redis-cli ping";
const fromOutside = "docker run --rm --link first redis redis-cli -h first ping";
const owner = "docker exec first awk '/^Uid/ { print $2 }' /proc/1/status";

keepPromises([
    {
        ref: "nginx",
        inside: {
            programs: `${has("adduser service")} && openssl version && nginx-debug -V 2>&1 | grep -q with-debug`,
            "scripts run in the order of their numbers, also in folders": `cd /docker-entrypoint.d && mkdir more
for name in 100-b 99-a more/c; do echo "echo ran $name" >$name.envsh; chmod +x $name.envsh; done
${prints("/docker-entrypoint.sh nginx -v | grep ^ran | xargs", "ran 99-a ran 100-b ran more/c")}`,
        },
        outside: {
            "the default server gets IPv6, and a user's own does not": `${FRESH}
${started("nginx", ANSWERS)}
docker exec first curl -sf 'http://[::1]/'
docker rm -f first; echo 'server { listen 80; }' >site.conf
${started(`${SITE} nginx`, ANSWERS)}
${logs("first", "differs from the packaged version")}
${fails("docker exec first curl -sS 'http://[::1]/'", "Failed to connect")}`,
            "a server without a root finds no page": `${prints(status("/"), "404")}
${logs("first", '"/etc/nginx/html/index.html" is not found')}`,
            "a read-only default.conf is left alone": `${FRESH}; echo 'server { listen 80; }' >site.conf
${started(`${SITE}:ro nginx`, ANSWERS)}
${logs("first", "can not modify /etc/nginx/conf.d/default.conf")}`,
            "nginx:alpine starts with a read-only root": `${FRESH}
${started("--read-only --tmpfs /var/cache/nginx --tmpfs /run nginx:alpine-like", ANSWERS)}`,
            "templates for streams work, and survive a reload": `${FRESH}
echo 'server { listen \${PORT}; return here; }' >init/tcp.conf.stream-template
${started("-e PORT=82 -v /tmp/p/init:/etc/nginx/templates nginx", ANSWERS)}
${prints("docker exec first bash -c 'cat </dev/tcp/localhost/82'", "here")}
docker exec first nginx -t
docker exec first service nginx reload`,
            "settings for a host's nginx are refused": `${FRESH}; echo 'server { include proxy_params; }' >site.conf
${refused(`${SITE} nginx`, 'open() "/etc/nginx/proxy_params" failed')}
${refused("-v /tmp/p/site.conf:/etc/nginx/nginx.conf nginx", '"server" directive is not allowed here')}`,
            "another user needs the cache folder": `${FRESH}
${refused("-u nginx nginx", 'mkdir() "/var/lib/nginx/body" failed (13: Permission denied)')}
docker rm first
${started("-u nginx --tmpfs /var/cache/nginx:mode=777 --tmpfs /run:uid=101 nginx", ANSWERS)}`,
        },
    },
    {
        ref: "redis",
        outside: {
            "started by a shell, it still lets other containers in": `${FRESH}
${started("redis sh -c 'redis-server --appendonly yes'", PING)}
${prints(fromOutside, "PONG")}`,
            "protected mode in a file counts, whatever its name, and only root need read it": `${FRESH}
echo 'protected-mode yes' >settings; chmod 600 settings
${started("-v /tmp/p/settings:/settings redis redis-server /settings", PING)}
${fromOutside} 2>&1 | grep DENIED`,
            "an option without its value is refused": `${FRESH}
${refused("redis --requirepass", "wrong number of arguments")}`,
            "it stays root when asked to, or without capabilities": `for option in -eSKIP_DROP_PRIVS=1 --cap-drop=ALL; do ${FRESH}
${started("$option redis", PING)}
${prints(owner, "0")}
done`,
            "it takes over an empty folder, but not a project": `${FRESH}; touch app.py
${started("-v /tmp/p:/data redis", PING)}
${prints("stat -c %u app.py", "0")}
docker rm -f first
${started("-v /tmp/p/init:/data redis", PING)}
${prints("stat -c %u init", "999")}`,
            "Sentinel runs as redis, and may rewrite its settings": `${FRESH}; echo 'sentinel monitor m 127.0.0.1 6379 1' >init/s.conf
${started("-v /tmp/p/init:/conf redis redis-sentinel /conf/s.conf", "redis-cli -p 26379 ping")}
${prints("stat -c %u init/s.conf", "999")}`,
        },
    },
    {
        ref: "httpd:2.4",
        outside: {
            "a site's settings cannot replace httpd.conf, and rewriting needs its module": `${FRESH}; echo 'Listen 80' >site.conf
${refused("-v /tmp/p/site.conf:/usr/local/apache2/conf/httpd.conf httpd:2.4", "No MPM loaded")}
${refused("httpd:2.4 httpd-foreground -c 'RewriteEngine On'", "Invalid command 'RewriteEngine'")}`,
        },
    },
    {
        ref: "php:8.4-apache",
        inside: {
            ...procps,
            "an extension must be installed before it is enabled or named": `${fails("docker-php-ext-enable mysqli", "'mysqli' does not exist")}
php -d extension=mysqli -v 2>&1 | grep 'Unable to load dynamic library'`,
            "the old extension mysql does not exist": fails(
                "docker-php-ext-install mysql",
                "/usr/src/php/ext/mysql does not exist",
            ),
            "apt refuses Debian's extensions": `apt-get update -qq && ${fails("apt-get install -y php-mysql", "no installation candidate")}`,
            "docker-php-ext-install takes its options":
                "docker-php-ext-install -j 2 --ini-name mine.ini pdo bcmath exif && [ $(grep -c . $PHP_INI_DIR/conf.d/mine.ini) = 2 ]",
            "the site for TLS is available": "a2ensite default-ssl",
        },
        outside: {
            "an empty folder is forbidden, and rewriting needs its module": `${FRESH}
${started("-v /tmp/p/init:/var/www/html php:8.4-apache", ANSWERS)}
${prints(status("/"), "403")}
echo 'RewriteEngine On' >init/.htaccess
${prints(status("/"), "500")}`,
            "it runs as another user, by --user or by APACHE_RUN_USER": `for option in -u1234 -eAPACHE_RUN_USER=nobody; do ${FRESH}
echo '<?php echo posix_geteuid();' >init/index.php
${started('"$option" -v /tmp/p/init:/var/www/html php:8.4-apache', ANSWERS)}
[ "$(docker exec first curl -s localhost)" = "$(case $option in -u*) echo 1234 ;; *) echo 65534 ;; esac)" ] || exit 1
done`,
        },
    },
    {
        ref: "rabbitmq:4.0",
        inside: {
            ...procps,
            "a removed variable is refused": fails(
                "RABBITMQ_VM_MEMORY_HIGH_WATERMARK=0.5 docker-entrypoint.sh rabbitmq-server",
                "RABBITMQ_VM_MEMORY_HIGH_WATERMARK is set but deprecated",
            ),
        },
        outside: {
            "a secret's file works with a warning, and the health check takes a host name with a dot": `${FRESH}; printf pw >password
${started("-h queue.example -v /tmp/p:/p -e RABBITMQ_DEFAULT_USER=app -e RABBITMQ_DEFAULT_PASS_FILE=/p/password rabbitmq:4.0", "rabbitmq-diagnostics -q check_running")}
${logs("first", "not with the official image")}
docker exec first gosu rabbitmq rabbitmqctl authenticate_user app pw`,
        },
    },
]);
