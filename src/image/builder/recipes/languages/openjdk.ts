import { finish } from "../common";
import { installScript } from "../install-script";
import { fromDebian, type PlanRecipe } from "../recipe";

export const openjdk: PlanRecipe = inputs => {
    const script = installScript(inputs, "openjdk");
    return {
        code: import.meta.filename,
        ...script.inputs,
        description: fromDebian(
            "OpenJDK (HotSpot) with the modules that programs without windows use (of java.desktop what needs no screen) and without javac's --release, from Debian 13 (trixie) for linux/amd64",
        ),
        env: { JAVA_HOME: "/usr/lib/jvm/java-21-openjdk-amd64", JAVA_VERSION: inputs.version!, LANG: "C.UTF-8" },
        cmd: ["jshell"],
        async run(build) {
            const { root } = build;
            await script.run(build);
            finish(root);
        },
    };
};
