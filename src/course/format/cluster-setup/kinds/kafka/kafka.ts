/** Three brokers and a client, as containers of the VM's engine. */
import { msg } from "../../../../../shared/i18n/message";
import { embeddedText } from "../../../../../shared/text/embedded-text";
import type { ClusterDefinition } from "../../definition";
import { commandsOf, filesIn } from "../../scripts";
import { JDK_IMAGE } from "../jdk";
import { kafka } from "./roles";

const IMAGE = "apache/kafka:4.1.1";
const SCRIPTS = "/usr/local/lib/kafka";

/** Uses nsenter, which costs a hundredth of `docker exec`. */
const client = embeddedText(new URL("./client.sh", import.meta.url));
const start = embeddedText(new URL("./start.sh", import.meta.url));
const kcatTimeouts = embeddedText(new URL("./kcat-timeouts.sh", import.meta.url));

/** Separate commands, because each has a time limit of its own. */
const PHASES = [
    "jdk",
    "image",
    "client",
    ...["kafka1", "kafka2", "kafka3"].flatMap(name => [name, `await-${name}`]),
    "warm-topics",
    "warm-messages",
    "warm-groups",
];

export const kafkaCluster = {
    title: "Kafka",
    flag: "true: three Kafka brokers run in the VM, which gets 1024 MB.",
    playground: {
        title: msg("Kafka playground").id,
        summary: msg("The brokers kafka1, kafka2 and kafka3, with kcat and Kafka's own tools.").id,
    },
    setup: () => ({
        scene: {
            files: filesIn(SCRIPTS, { client, start }, { IMAGE, JDK_IMAGE }),
            run: PHASES.map(phase => `bash ${SCRIPTS}/start ${phase}`),
            hidden: false,
        },
        settings: [commandsOf(kcatTimeouts).join("; ")],
        images: [IMAGE, JDK_IMAGE],
        memory: 1024,
    }),
    kernel: ["cgroups"],
    healthCheck: "kcat -b kafka1 -m 60 -L | grep '3 brokers'",
    roles: kafka,
    downloadMegabytes: 130,
    setupSeconds: 500,
    builtOnRequest: true,
    // Kafka's timers would stand still until the clock had caught up.
    clockOnlyAdvances: true,
    // A request times out after 30 s, and the controller fences a broker after 36 s without a heartbeat.
    longestSkipSeconds: 15,
} satisfies ClusterDefinition;
