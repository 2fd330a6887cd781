// @tests-packs nats
import { describePack, served } from "./describe-pack";

describePack("nats", {
    "nats:2.10": {
        run: served("-p 8080:8222 nats:2.10", "curl -sSf http://127.0.0.1:8080/healthz"),
        prints: /"status": ?"ok"/,
    },
});
