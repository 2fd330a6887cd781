import { addGosu, finish } from "../common";
import { addProcps } from "../procps";
import { installScript } from "../install-script";
import { fromDebian, type PlanRecipe } from "../recipe";

export const rabbitmq: PlanRecipe = inputs => {
    const script = installScript(inputs, "rabbitmq");
    return {
        code: import.meta.filename,
        ...script.inputs,
        description: fromDebian(
            "RabbitMQ from Debian 13 (trixie) for linux/amd64 with its management plugin, laid out as containers expect it",
        ),
        copy: {
            "bin/": "/usr/local/sbin/",
            "docker-entrypoint.sh": "/usr/local/bin/",
            "conf.d/": "/etc/rabbitmq/conf.d/",
        },
        // one processor, and no time spent waiting for work on it
        env: {
            RABBITMQ_VERSION: inputs.version!,
            RABBITMQ_DATA_DIR: "/var/lib/rabbitmq",
            RABBITMQ_LOGS: "-",
            RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: "+S 1:1 +SDio 1 +A 1 +sbwt none +sbwtdcpu none +sbwtdio none",
            RABBITMQ_CTL_ERL_ARGS: "+S 1:1 +SDio 1 +A 1 +sbwt none +sbwtdcpu none +sbwtdio none",
            HOME: "/var/lib/rabbitmq",
            LANG: "C.UTF-8",
            LC_ALL: "C.UTF-8",
            PATH: "/usr/local/sbin:/usr/local/bin:/usr/lib/rabbitmq/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        },
        volumes: ["/var/lib/rabbitmq"],
        ports: [4369, 5671, 5672, 15671, 15672, 15691, 15692, 25672],
        entrypoint: ["docker-entrypoint.sh"],
        cmd: ["rabbitmq-server"],
        async run(build) {
            const { root } = build;
            await script.run(build);
            addGosu(root);
            addProcps(root);
            finish(root);
        },
    };
};
