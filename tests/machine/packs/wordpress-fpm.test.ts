// @tests-packs wordpress-fpm
import { describePack } from "./describe-pack";
import { servedByFastCgi } from "./fast-cgi";

describePack("wordpress-fpm", {
    "wordpress:6-fpm": {
        run: servedByFastCgi("wordpress:6-fpm", "/wp-admin/setup-config.php"),
        prints: /<title>WordPress .* Setup Configuration File/,
    },
});
