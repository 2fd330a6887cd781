/** The promises of the images that serve pages. */
// @tests-packs nginx httpd php haproxy adminer apt
import { keepPromises } from "./test-contracts";
import { alpineCommands, has, logs, once, phpHas } from "./contracts";

keepPromises([
    {
        ref: "nginx",
        inside: {
            programs: has("nginx curl envsubst bash"),
            "the user nginx is 101": "[ $(id -u nginx) = 101 ]",
            "settings and content":
                "[ -f /etc/nginx/nginx.conf ] && [ -f /etc/nginx/mime.types ] && [ -f /etc/nginx/conf.d/default.conf ] && [ -f /etc/nginx/fastcgi_params ] && [ -f /etc/nginx/uwsgi_params ] && [ -f /usr/share/nginx/html/index.html ] && [ -f /usr/share/nginx/html/50x.html ] && [ -d /docker-entrypoint.d ]",
            modules:
                "nginx -V 2>/tmp/v; for module in http_ssl http_v2 http_realip http_gzip_static http_stub_status http_sub http_auth_request http_secure_link; do grep -q with-${module}_module /tmp/v || exit 1; done",
            "the entrypoint reads .envsh, counts processors and resolvers, and is quiet when asked": `printf 'export WORD=read\\n' >/docker-entrypoint.d/16-word.envsh && chmod +x /docker-entrypoint.d/16-word.envsh && mkdir -p /etc/nginx/templates && printf '# \${WORD} \${NGINX_LOCAL_RESOLVERS}\\n' >/etc/nginx/templates/w.conf.template
NGINX_ENTRYPOINT_LOCAL_RESOLVERS=1 NGINX_ENTRYPOINT_WORKER_PROCESSES_AUTOTUNE=1 NGINX_ENTRYPOINT_QUIET_LOGS=1 /docker-entrypoint.sh nginx -t >/tmp/out 2>/tmp/err
[ $? = 0 ] && [ ! -s /tmp/out ] && grep -Eq '^# read [0-9]+' /etc/nginx/conf.d/w.conf && grep -q "^worker_processes $(nproc);" /etc/nginx/nginx.conf`,
            "other places for templates, and a choice of variables": `mkdir /tmp/t /tmp/o && printf '\${A_ONE} \${B_TWO}' >/tmp/t/x.conf.in
A_ONE=1 B_TWO=2 NGINX_ENVSUBST_TEMPLATE_DIR=/tmp/t NGINX_ENVSUBST_TEMPLATE_SUFFIX=.in NGINX_ENVSUBST_OUTPUT_DIR=/tmp/o NGINX_ENVSUBST_FILTER=^A_ /docker-entrypoint.sh nginx -t && [ "$(cat /tmp/o/x.conf)" = '1 \${B_TWO}' ]`,
        },
        outside: {
            "templates become settings, and nginx's own variables stay": `mkdir -p /tmp/p/templates && echo 'server { listen \${PORT}; location / { return 200 "$host \${WORD}"; } }' >/tmp/p/templates/t.conf.template && printf '#!/bin/sh\\necho mine ran\\n' >/tmp/p/90-mine.sh && chmod +x /tmp/p/90-mine.sh
docker run -d --name first -e PORT=81 -e WORD=word -v /tmp/p/templates:/etc/nginx/templates:ro -v /tmp/p/90-mine.sh:/docker-entrypoint.d/90-mine.sh:ro nginx
${once("first", "docker exec first curl -sf http://localhost:81/ >/tmp/p/said")}
[ "$(cat /tmp/p/said)" = "localhost word" ]`,
            "scripts of /docker-entrypoint.d run, and it says when it is ready": `${logs("first", "mine ran")} && ${logs("first", "ready for start up")}`,
            "requests are in the container's log": logs("first", "GET / HTTP/1.1"),
            "SIGQUIT ends it": `docker stop -t 20 first && [ $(docker inspect -f '{{.State.ExitCode}}' first) = 0 ]`,
            "a root that cannot be written, with the documented folders in memory": `docker run -d --name second --read-only --tmpfs /var/cache/nginx --tmpfs /var/run nginx
${once("second", "docker exec second curl -sf http://localhost/ >/tmp/p/page")}
grep -q 'Welcome to nginx' /tmp/p/page && docker rm -f second`,
            "a stream block": `printf 'events {}\\nstream { server { listen 82; return here; } }\\n' >/tmp/p/nginx.conf
docker run -d --name third -v /tmp/p/nginx.conf:/etc/nginx/nginx.conf:ro nginx
${once("third", `[ "$(docker exec third bash -c 'cat </dev/tcp/localhost/82')" = here ]`)}
docker rm -f third`,
            "an unknown upstream ends it with 1": `printf 'server { listen 80; location / { proxy_pass http://nowhere:9000; } }\\n' >/tmp/p/bad.conf; docker run --rm -v /tmp/p/bad.conf:/etc/nginx/conf.d/default.conf:ro nginx >/tmp/p/out 2>&1; [ $? = 1 ] && grep 'host not found in upstream "nowhere"' /tmp/p/out`,
        },
    },
    { ref: "nginx:alpine-like", inside: { ...alpineCommands, "its settings are sound": "nginx -t" } },
    {
        ref: "httpd:2.4",
        inside: {
            programs: has("httpd httpd-foreground apachectl ab htpasswd rotatelogs"),
            "every module has its libraries":
                "ldd modules/*.so /usr/sbin/apache2 /usr/bin/ab >/tmp/libraries && ! grep 'not found' /tmp/libraries",
            folders:
                "[ -f conf/httpd.conf ] && [ -f conf/extra/httpd-ssl.conf ] && [ -f conf/extra/httpd-vhosts.conf ] && [ -f htdocs/index.html ] && [ -d cgi-bin ] && [ -d modules ] && [ -d logs ]",
            "settings of another build, which load what is built in here":
                "cp conf/httpd.conf /tmp/c.conf && sed -i '1i LoadModule log_config_module modules/mod_log_config.so\\nLoadModule unixd_module modules/mod_unixd.so' /tmp/c.conf && httpd -t -f /tmp/c.conf",
            "modules and settings are switched on by taking a # away":
                "sed -i -e 's/^#\\(LoadModule .*mod_\\(rewrite\\|proxy\\|proxy_http\\|cgid\\|include\\|socache_shmcb\\|ssl\\).so\\)/\\1/' -e 's/^#\\(Include .*httpd-vhosts.conf\\)/\\1/' conf/httpd.conf && httpd -t && httpd -M >/tmp/m && for name in rewrite proxy_http cgid include ssl; do grep -q \"${name}_module\" /tmp/m || { echo no $name; exit 1; }; done",
        },
        outside: {
            "serves its folder, and one's own page": `mkdir -p /tmp/p && echo mine >/tmp/p/mine.html
docker run -d --name first -v /tmp/p/mine.html:/usr/local/apache2/htdocs/mine.html:ro -p 8095:80 httpd:2.4
${once("first", "curl -sf http://127.0.0.1:8095/ >/tmp/p/page")}
grep -q 'It works!' /tmp/p/page && [ "$(curl -s http://127.0.0.1:8095/mine.html)" = mine ]`,
            "requests are in the container's log": logs("first", "GET /mine.html HTTP/1.1"),
            "SIGWINCH ends it": `docker stop -t 20 first && [ $(docker inspect -f '{{.State.ExitCode}}' first) = 0 ]`,
        },
    },
    {
        ref: "php:8.4-apache",
        inside: {
            programs: has(
                "php apache2-foreground a2enmod a2ensite a2dissite docker-php-ext-install docker-php-ext-enable docker-php-ext-configure curl",
            ),
            "what is part of PHP": phpHas(
                "Core ctype curl date dom fileinfo filter hash iconv json libxml mbstring mysqlnd openssl pcre PDO pdo_sqlite Phar posix random readline session SimpleXML sodium SPL sqlite3 standard tokenizer xml xmlreader xmlwriter zlib",
            ),
            "docker-php-ext-install switches on what Debian compiled": `docker-php-ext-install pdo_mysql mysqli pgsql pdo_pgsql bcmath bz2 zip soap opcache exif gettext sockets calendar shmop && ${phpHas("pdo_mysql mysqli pgsql pdo_pgsql bcmath bz2 zip soap exif gettext sockets calendar shmop")}`,
            "what is not here is named":
                "! docker-php-ext-install gd 2>/tmp/said && grep 'gd is not in this sandbox' /tmp/said",
            settings:
                "cp $PHP_INI_DIR/php.ini-production $PHP_INI_DIR/php.ini && [ -f $PHP_INI_DIR/php.ini-development ] && echo memory_limit=77M >$PHP_INI_DIR/conf.d/x.ini && [ $(php -r 'echo ini_get(\"memory_limit\");') = 77M ]",
            "a2enmod and a2ensite":
                "a2enmod rewrite headers && [ -e /etc/apache2/mods-enabled/rewrite.load ] && a2dissite 000-default && [ ! -e /etc/apache2/sites-enabled/000-default.conf ] && a2ensite 000-default",
            "pecl and docker-php-source say that nothing is compiled":
                "for program in pecl docker-php-source; do ! $program extract 2>/tmp/said && grep 'docker-php-ext-install' /tmp/said || exit 1; done",
        },
        outside: {
            "runs what lies in /var/www/html, and reads .htaccess": `mkdir -p /tmp/p/site && echo '<?php echo "sum ", 1 + 1;' >/tmp/p/site/home.php && echo 'DirectoryIndex home.php' >/tmp/p/site/.htaccess
docker run -d --name first -v /tmp/p/site:/var/www/html -p 8096:80 php:8.4-apache
${once("first", "curl -sf http://127.0.0.1:8096/ >/tmp/p/page")}
[ "$(cat /tmp/p/page)" = 'sum 2' ]`,
            "requests are in the container's log": logs("first", "GET / HTTP/1.1"),
            "SIGWINCH ends it": `docker stop -t 20 first && [ $(docker inspect -f '{{.State.ExitCode}}' first) = 0 ]`,
        },
    },
    {
        ref: "haproxy:3.0",
        inside: {
            "its user is 99": `${has("haproxy")} && [ $(id -u) = 99 ] && [ $(id -un) = haproxy ]`,
            "it runs Lua": "haproxy -vv | grep 'Built with Lua'",
            "a folder for settings, which has none":
                "[ -d /usr/local/etc/haproxy ] && [ ! -e /usr/local/etc/haproxy/haproxy.cfg ]",
        },
        outside: {
            "shares requests out among servers, on a port below 1024": `mkdir -p /tmp/p && cd /tmp/p && docker network create promised
for n in 1 2; do docker run -d --name b$n --network promised busybox sh -c "echo from $n >/tmp/index.html; exec httpd -f -p 8000 -h /tmp"; done
printf 'defaults\\n  mode http\\n  timeout connect 5s\\n  timeout client 50s\\n  timeout server 50s\\nfrontend f\\n  bind :80\\n  default_backend b\\nbackend b\\n  balance roundrobin\\n  server s1 b1:8000\\n  server s2 b2:8000\\n' >haproxy.cfg
docker run -d --name first --network promised -v /tmp/p:/usr/local/etc/haproxy:ro -p 8097:80 haproxy:3.0
${once("first", "curl -sf http://127.0.0.1:8097/ >/tmp/answers")}
for n in 1 2 3; do curl -s http://127.0.0.1:8097/ >>/tmp/answers; done; [ $(sort -u /tmp/answers | wc -l) = 2 ]`,
            "SIGUSR2 reloads, and the settings can be checked": `docker exec first haproxy -c -f /usr/local/etc/haproxy/haproxy.cfg && docker kill -s USR2 first
${once("first", "[ $(docker logs first 2>&1 | grep -c 'Loading success') = 2 ]")}
curl -sf http://127.0.0.1:8097/`,
            "SIGUSR1 ends it": `docker stop -t 30 first && [ $(docker inspect -f '{{.State.ExitCode}}' first) = 0 ]`,
        },
    },
    {
        ref: "adminer",
        inside: {
            "the databases that it knows": phpHas("mysqli pdo_mysql pgsql pdo_pgsql sqlite3 pdo_sqlite"),
            "its user is 1000": "[ $(id -u) = 1000 ] && [ $(id -un) = adminer ]",
            "what has no effect here is said":
                "ADMINER_DESIGN=x entrypoint.sh true 2>/tmp/said && grep 'ADMINER_DESIGN has no effect' /tmp/said",
        },
        outside: {
            "shows its form, with the server that is named": `mkdir -p /tmp/p; docker run -d --name first -e ADMINER_DEFAULT_SERVER=database -p 8098:8080 adminer
${once("first", "curl -sf http://127.0.0.1:8098/ >/tmp/p/page")}
grep -q 'value="database"' /tmp/p/page && grep -q 'auth\\[password\\]' /tmp/p/page`,
        },
    },
    {
        ref: "adminer:like-phpmyadmin",
        outside: {
            "answers on port 80, with the server of PMA_HOST": `mkdir -p /tmp/p; docker run -d --name first -e PMA_HOST=sql -p 8099:80 adminer:like-phpmyadmin
${once("first", "curl -sf http://127.0.0.1:8099/ >/tmp/p/page")}
grep -q 'value="sql"' /tmp/p/page`,
        },
    },
]);
