import { linkMissingCommands } from "../../hub/missing-commands";
import { addAdduser, addGosu, finish } from "../common";
import { installScript } from "../install-script";
import { byDrydock, PATH, type PlanRecipe } from "../recipe";

export const spark: PlanRecipe = inputs => {
    const script = installScript(inputs, "spark");
    return {
        code: import.meta.filename,
        ...script.inputs,
        description: byDrydock(
            "Apache Spark's release of PySpark, and JupyterLab, with OpenJDK and Python from Debian 13 (trixie) for linux/amd64",
        ),
        env: { SPARK_HOME: "/opt/spark", PATH: `${PATH}:/opt/hadoop/bin:/opt/spark/bin` },
        user: "spark",
        workdir: "/opt/spark/work-dir",
        async run(build) {
            const { root } = build;
            await script.run(build);
            addAdduser(root);
            addGosu(root);
            // Tutorials call these by their paths.
            linkMissingCommands(build, "/opt/spark/bin", /^(spark.*|beeline|run-example)$/);
            linkMissingCommands(build, "/opt/spark/sbin", /\.sh$/);
            finish(root);
        },
    };
};
