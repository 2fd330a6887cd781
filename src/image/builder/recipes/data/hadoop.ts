import { linkMissingCommands } from "../../hub/missing-commands";
import { finish } from "../common";
import { installScript } from "../install-script";
import { byDrydock, PATH, type PlanRecipe } from "../recipe";

export const hadoop: PlanRecipe = inputs => {
    const script = installScript(inputs, "hadoop");
    return {
        code: import.meta.filename,
        ...script.inputs,
        description: byDrydock(
            "Apache Hadoop's released jars of HDFS, with OpenJDK from Debian 13 (trixie) for linux/amd64",
        ),
        env: {
            JAVA_HOME: "/usr/lib/jvm/java-21-openjdk-amd64",
            HADOOP_HOME: "/opt/hadoop",
            HADOOP_CONF_DIR: "/etc/hadoop",
            LANG: "C.UTF-8",
            PATH: `${PATH}:/opt/hadoop/bin`,
        },
        user: "hadoop",
        workdir: "/opt/hadoop",
        entrypoint: ["/opt/starter.sh"],
        cmd: ["bash"],
        async run(build) {
            const { root } = build;
            await script.run(build);
            // Tutorials call these by their paths.
            linkMissingCommands(build, "/opt/hadoop/bin", /^(yarn|mapred)$/);
            linkMissingCommands(build, "/opt/hadoop/sbin", /\.sh$/);
            finish(root);
        },
    };
};
