// @tests-packs wordpress
import { describePack, served } from "./describe-pack";

describePack("wordpress", {
    "wordpress:6": {
        run: served("-p 8080:80 wordpress:6", "curl -sSf http://127.0.0.1:8080/wp-admin/setup-config.php"),
        prints: /<title>WordPress .* Setup Configuration File/,
    },
});
