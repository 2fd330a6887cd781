// @tests-packs prometheus
import { describePack, served } from "./describe-pack";

describePack("prometheus", {
    "prom/prometheus:latest": {
        run: served(
            "-p 8080:9090 prom/prometheus",
            "curl -sSf 'http://127.0.0.1:8080/api/v1/query?query=up' | grep job && curl -sSfL http://127.0.0.1:8080/",
        ).concat("\ndocker exec server promtool check config /etc/prometheus/prometheus.yml"),
        prints: /"job":"prometheus"[^]*<title>Prometheus[^]*SUCCESS/,
    },
});
