import { finish } from "../common";
import { installScript } from "../install-script";
import { byDrydock, type PlanRecipe } from "../recipe";

export const kafka: PlanRecipe = inputs => {
    const script = installScript(inputs, "kafka");
    return {
        code: import.meta.filename,
        ...script.inputs,
        description: byDrydock(
            "Apache Kafka's released jars, with OpenJDK and kcat from Debian 13 (trixie) for linux/amd64",
        ),
        user: "appuser",
        volumes: ["/etc/kafka/secrets", "/mnt/shared/config", "/var/lib/kafka/data"],
        ports: [9092],
        cmd: ["/etc/kafka/docker/run"],
        async run(build) {
            const { root } = build;
            await script.run(build);
            finish(root);
        },
    };
};
