// @tests-packs haproxy
import { describePack, served } from "./describe-pack";

describePack("haproxy", {
    "haproxy:3.0": {
        run: `printf 'frontend f\\n  mode http\\n  timeout client 50s\\n  bind :8080\\n  http-request return content-type text/plain string here\\n' >/tmp/haproxy.cfg\n${served("-p 8080:8080 -v /tmp/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy:3.0", "curl -sSf http://127.0.0.1:8080/")}`,
        prints: /^here$/,
    },
});
