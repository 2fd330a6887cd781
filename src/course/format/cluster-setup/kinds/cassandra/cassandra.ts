/** A ring of three, as containers of the VM's engine. */
import { msg } from "../../../../../shared/i18n/message";
import { embeddedText } from "../../../../../shared/text/embedded-text";
import type { ClusterDefinition } from "../../definition";
import { filesIn } from "../../scripts";
import { JDK_IMAGE } from "../jdk";
import { cassandra } from "./roles";

const IMAGE = "cassandra:5.0";
const SCRIPTS = "/usr/local/lib/cassandra";

/** Uses nsenter, which costs a hundredth of `docker exec`. */
const client = embeddedText(new URL("./client.sh", import.meta.url));
const start = embeddedText(new URL("./start.sh", import.meta.url));

/** Separate commands, because each has a time limit of its own. */
const PHASES = [
    ...["jdk", "image", "nodes"],
    ...Array.from({ length: 8 }, (_, index) => `wait-${index + 1}`),
    ...["cassandra1", "cassandra2", "cassandra3", "schema", "queries"],
];

export const cassandraCluster = {
    title: "Cassandra",
    flag: "true: a ring of three Cassandra nodes runs in the VM, which gets 1024 MB.",
    playground: {
        title: msg("Cassandra playground").id,
        summary: msg("A ring of cassandra1, cassandra2 and cassandra3, with cqlsh and nodetool.").id,
    },
    setup: () => ({
        scene: {
            files: filesIn(SCRIPTS, { client, start }, { IMAGE, JDK_IMAGE }),
            run: PHASES.map(phase => `bash ${SCRIPTS}/start ${phase}`),
            hidden: false,
        },
        images: [IMAGE, JDK_IMAGE],
        memory: 1024,
    }),
    kernel: ["cgroups"],
    healthCheck: "nodetool status | grep -c ^UN | grep -x 3",
    roles: cassandra,
    downloadMegabytes: 150,
    setupSeconds: 660,
    builtOnRequest: true,
} satisfies ClusterDefinition;
