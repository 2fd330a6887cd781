/** Docker hosts, which form a swarm if some are managers. */
import { msg } from "../../../../../shared/i18n/message";
import { embeddedText } from "../../../../../shared/text/embedded-text";
import { HOST_LABEL, HOST_NETWORK, runFolderOf } from "../../../../../shared/domain/hosts";
import { shellWord } from "../../../../../shared/text/shell-word";
import type { ClusterDefinition } from "../../definition";
import { filesIn } from "../../scripts";

const SCRIPTS = "/usr/local/lib/hosts";

/** Even the bare base has these, so naming them must not make another checkpoint. */
const PRESENT = /^(busybox|hello-world)(:latest)?$|^debian:trixie-slim$/;

/** Uses nsenter, which costs a hundredth of `docker exec`. */
const on = embeddedText(new URL("./on.sh", import.meta.url));
const init = embeddedText(new URL("./init.sh", import.meta.url));
const start = embeddedText(new URL("./start.sh", import.meta.url));
const onSandbox = embeddedText(new URL("./sandbox.sh", import.meta.url));

const VALUES = {
    NETWORK: HOST_NETWORK.name,
    PREFIX: HOST_NETWORK.prefix,
    HOST_LABEL,
    RUN_FOLDER: runFolderOf("$host"),
};

export const swarmCluster = {
    title: "A swarm",
    playground: {
        title: msg("Swarm playground").id,
        summary: msg("Three Docker hosts in a swarm, with node1 as its manager.").id,
        cluster: { hosts: 3, managers: 1 },
    },
    setup: ({ hosts, managers = 0 }, images) => {
        const pulled = images.filter(image => !PRESENT.test(image)).sort();
        return {
            scene: {
                files: filesIn(SCRIPTS, { on, init, start }, VALUES),
                run: [["bash", `${SCRIPTS}/start`, hosts, managers, ...pulled.map(shellWord)].join(" ")],
                hidden: false,
            },
            onSandbox,
            images: pulled,
            memory: 0,
        };
    },
    kernel: ["cgroups", "ipvs", "vxlan"],
    downloadMegabytes: 100,
    setupSeconds: 150,
    // A node waits only 5 s for a heartbeat's response, and one restarting task keeps the core busy. Skipped time has no
    // CPU time in it, so even short skips take the nodes down.
    longestSkipSeconds: 0,
} satisfies ClusterDefinition;
