// @tests-packs php-fpm
import { describePack } from "./describe-pack";
import { servedByFastCgi } from "./fast-cgi";

describePack("php-fpm", {
    "php:8.4-fpm": {
        run: `echo '<?php echo PHP_SAPI, 6 * 7;' >/tmp/index.php\n${servedByFastCgi("-v /tmp/index.php:/var/www/html/index.php php:8.4-fpm", "/index.php")}`,
        prints: /fpm-fcgi42/,
    },
});
