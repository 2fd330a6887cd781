import { idsOf } from "../../dpkg/accounts";
import { prometheusEffects } from "../../dpkg/effects/prometheus";
import { installPackages } from "../../dpkg/install";
import { finish } from "../common";
import { fromDebian, type PlanRecipe } from "../recipe";

export const prometheus: PlanRecipe = () => ({
    code: import.meta.filename,
    description: fromDebian("the monitoring system Prometheus from Debian 13 (trixie) for linux/amd64"),
    user: "nobody",
    workdir: "/prometheus",
    volumes: ["/prometheus"],
    ports: [9090],
    entrypoint: ["/bin/prometheus"],
    cmd: ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"],
    async run({ root, files, debs }) {
        installPackages(root, await debs(), prometheusEffects);
        root.copy("/prometheus.yml", "/etc/prometheus/prometheus.yml", files);
        root.mkdir("/prometheus", idsOf(root, "nobody"));
        // Debian's default for the data, which counts when a Compose file replaces the command
        root.symlink("/var/lib/prometheus", "/prometheus");
        finish(root);
    },
});
