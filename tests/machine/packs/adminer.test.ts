// @tests-packs adminer
import { describePack, served } from "./describe-pack";

describePack("adminer", {
    "adminer:latest": {
        run: served("-p 8080:8080 adminer", "curl -sSf http://127.0.0.1:8080/"),
        prints: /auth\[password\]/,
    },
    "adminer:like-phpmyadmin": {
        run: served("-p 8080:80 -e PMA_HOST=sql adminer:like-phpmyadmin", "curl -sSf http://127.0.0.1:8080/"),
        prints: /value="sql"/,
    },
});
