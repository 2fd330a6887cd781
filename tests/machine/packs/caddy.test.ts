// @tests-packs caddy
import { describePack, served } from "./describe-pack";

describePack("caddy", {
    "caddy:2": {
        run: `echo mine >/tmp/index.html\n${served("-p 8080:80 -v /tmp/index.html:/usr/share/caddy/index.html caddy:2", "curl -sSfi http://127.0.0.1:8080/")}`,
        prints: /Server: Caddy[^]*mine$/,
    },
});
