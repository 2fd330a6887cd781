// @tests-packs php
import { describePack, served } from "./describe-pack";

describePack("php", {
    "php:8.4-apache": {
        run: `echo '<?php echo 6 * 7;' >/tmp/index.php\n${served("-p 8080:80 -v /tmp/index.php:/var/www/html/index.php php:8.4-apache", "curl -sSf http://127.0.0.1:8080/")}`,
        prints: /^42$/,
    },
});
