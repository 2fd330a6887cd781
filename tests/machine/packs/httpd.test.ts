// @tests-packs httpd
import { describePack, served } from "./describe-pack";

describePack("httpd", {
    "httpd:2.4": { run: served("-p 8080:80 httpd:2.4", "curl -sSf http://127.0.0.1:8080/"), prints: /It works!/ },
});
