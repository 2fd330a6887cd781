import { addUser } from "../accounts";
import type { Effects } from "../effect";

export const prometheusEffects: Effects = {
    prometheus(tree) {
        const ids = addUser(tree, "prometheus", {
            system: true,
            home: "/var/lib/prometheus",
            comment: "Prometheus daemon",
        });
        tree.mkdir("/var/lib/prometheus/metrics2", ids);
    },
    "javascript-common": tree =>
        tree.symlink(
            "/etc/lighttpd/conf-enabled/90-javascript-alias.conf",
            "../conf-available/90-javascript-alias.conf",
        ),
};
