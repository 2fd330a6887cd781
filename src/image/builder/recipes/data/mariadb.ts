import { addAdduser, addGosu, finish } from "../common";
import { addProcps } from "../procps";
import { installScript } from "../install-script";
import { fromDebian, type PlanRecipe } from "../recipe";

export const mariadb: PlanRecipe = inputs => {
    const script = installScript(inputs, "mariadb");
    return {
        code: import.meta.filename,
        ...script.inputs,
        description: fromDebian(
            "MariaDB server and client from Debian 13 (trixie) for linux/amd64 with its data folder made in advance",
        ),
        copy: { "docker-entrypoint.sh": "/usr/local/bin/", "healthcheck.sh": "/usr/local/bin/" },
        env: { MARIADB_VERSION: inputs.version!, LANG: "C.UTF-8" },
        volumes: ["/var/lib/mysql"],
        ports: [3306],
        entrypoint: ["docker-entrypoint.sh"],
        cmd: ["mariadbd"],
        async run(build) {
            const { root } = build;
            await script.run(build);
            addGosu(root);
            addAdduser(root);
            addProcps(root);
            finish(root);
        },
    };
};
