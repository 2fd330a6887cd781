import { addGosu, finish } from "../common";
import { installScript } from "../install-script";
import { byDrydock, PATH, type PlanRecipe } from "../recipe";

export const cassandra: PlanRecipe = inputs => {
    const script = installScript(inputs, "cassandra");
    return {
        code: import.meta.filename,
        ...script.inputs,
        description: byDrydock(
            "Apache Cassandra's released jars and cqlsh, with OpenJDK and Python from Debian 13 (trixie) for linux/amd64",
        ),
        env: {
            CASSANDRA_HOME: "/opt/cassandra",
            CASSANDRA_CONF: "/etc/cassandra",
            CASSANDRA_VERSION: inputs.version!,
            PATH: `/opt/cassandra/bin:${PATH}`,
        },
        volumes: ["/var/lib/cassandra"],
        ports: [7000, 7001, 7199, 9042, 9160],
        entrypoint: ["docker-entrypoint.sh"],
        cmd: ["cassandra", "-f"],
        async run(build) {
            const { root } = build;
            await script.run(build);
            addGosu(root);
            finish(root);
        },
    };
};
