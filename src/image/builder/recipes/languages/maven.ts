import { finish } from "../common";
import { installScript } from "../install-script";
import { fromDebian, type PlanRecipe } from "../recipe";

export const maven: PlanRecipe = inputs => {
    const script = installScript(inputs, "maven");
    return {
        code: import.meta.filename,
        ...script.inputs,
        description: fromDebian("Maven and OpenJDK from Debian 13 (trixie) for linux/amd64"),
        env: { MAVEN_HOME: "/usr/share/maven", MAVEN_CONFIG: "/root/.m2" },
        cmd: ["mvn"],
        async run(build) {
            const { root } = build;
            await script.run(build);
            finish(root);
        },
    };
};
