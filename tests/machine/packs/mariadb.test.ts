// @tests-packs mariadb
import { describePack, served } from "./describe-pack";

describePack("mariadb", {
    "mariadb:11": {
        run: served(
            "-e MARIADB_ROOT_PASSWORD=secret mariadb:11",
            "docker exec server mariadb -psecret -Ne 'SELECT 6 * 7'",
        ),
        prints: /^42$/m,
    },
});
