/** The field `cluster`: a lesson runs on several Docker hosts, on Kubernetes, or beside a data system. */
import * as v from "valibot";
import { HOSTS, PLACES, type Host } from "../../base/hosts";
import { shellWord } from "../../base/shell-word";
import { cassandraSetup } from "./cassandra-setup";
import { hdfsSetup } from "./hadoop/hdfs-setup";
import { sparkSetup } from "./hadoop/spark-setup";
import { hostScripts, SCRIPTS } from "./host-scripts";
import { kafkaSetup } from "./kafka-setup";
import type { ClusterSetup } from "./setup";

const count = (least: number) =>
    v.pipe(
        v.number(),
        v.integer("must be a whole number"),
        v.minValue(least, `must be ${least} or more`),
        v.maxValue(HOSTS.length, `must be ${HOSTS.length} or less`),
    );

export const clusterField = v.pipe(
    v.optional(
        v.pipe(
            v.strictObject({
                hosts: v.pipe(
                    v.optional(count(2)),
                    v.description("So many Docker hosts, named node1, node2 and node3, each with the lesson's images."),
                ),
                managers: v.pipe(
                    v.optional(count(1)),
                    v.description("The hosts start as a swarm, and the first so many are its managers."),
                ),
                kubernetes: v.pipe(
                    v.optional(v.literal(true)),
                    v.description("true: a Kubernetes cluster of one node runs in the VM, which gets 1024 MB."),
                ),
                kafka: v.pipe(
                    v.optional(v.literal(true)),
                    v.description("true: three Kafka brokers run in the VM, which gets 1024 MB."),
                ),
                cassandra: v.pipe(
                    v.optional(v.literal(true)),
                    v.description("true: a ring of three Cassandra nodes runs in the VM, which gets 1024 MB."),
                ),
                hdfs: v.pipe(
                    v.optional(v.literal(true)),
                    v.description("true: a NameNode and three DataNodes run in the VM, which gets 1024 MB."),
                ),
                spark: v.pipe(
                    v.optional(v.literal(true)),
                    v.description(
                        "true: Spark with two workers, HDFS and JupyterLab run in the VM, which gets 1536 MB.",
                    ),
                ),
            }),
            v.check(
                ({ hosts, kubernetes, kafka, cassandra, hdfs, spark }) =>
                    [hosts, kubernetes, kafka, cassandra, hdfs, spark].filter(one => one !== undefined).length === 1,
                "needs exactly one of `hosts`, `kubernetes`, `kafka`, `cassandra`, `hdfs` and `spark`",
            ),
            v.check(({ hosts = 0, managers = 0 }) => managers <= hosts, "has more `managers` than `hosts`"),
        ),
    ),
    v.description("The cluster that the lesson runs on. Such a lesson always gets a VM of its own."),
);

export type LessonCluster = NonNullable<v.InferOutput<typeof clusterField>>;

/** The field `on` of a check. */
export const placeField = v.pipe(
    v.picklist(PLACES),
    v.description("In a lesson with hosts: where the check looks. Default: node1."),
);

export const hostsOf = (cluster: LessonCluster | undefined): readonly Host[] => HOSTS.slice(0, cluster?.hosts ?? 0);

/** undefined: the terminal is on the VM. `terminal` counts from 1. */
export const hostOfTerminal = (cluster: LessonCluster | undefined, terminal: number): Host | undefined =>
    hostsOf(cluster)[terminal - 1];

/** MB */
const KUBERNETES_MEMORY = 1024;
const KUBERNETES_IMAGE = "kubernetes:1.34";
const ETCD_IMAGE = "etcd:3.5";

/** Pods start from these without a pull. The checkpoint is rebuilt when one of them changes. */
const POD_IMAGES = ["busybox:latest", "nginx:latest"];

/** Even the bare base has these, so naming them must not make another checkpoint. */
const PRESENT = /^(busybox|hello-world)(:latest)?$|^debian:trixie-slim$/;

/**
 * The pulls' temporary files go to memory: on the disk they would stay in every checkpoint. The programs stay below
 * /var/lib/docker, which is a mount that hard links cannot leave.
 */
const unpackKubernetes = `set -eu
[ ! -d /opt/kubernetes ] || exit 0
mount -t tmpfs tmpfs /var/lib/docker/tmp
trap 'umount /var/lib/docker/tmp' EXIT
docker pull -q ${ETCD_IMAGE}
docker pull -q ${KUBERNETES_IMAGE}
cp -alf "$(docker image inspect -f '{{.GraphDriver.Data.UpperDir}}' ${KUBERNETES_IMAGE})/opt/kubernetes" /var/lib/docker/
docker rmi ${KUBERNETES_IMAGE}
ln -s /var/lib/docker/kubernetes /opt/
`;

/** Separate commands, because each has a time limit of its own. */
const installKubernetes = [
    `configure ${POD_IMAGES.join(" ")}`,
    "control-plane",
    "node",
    `first-pods ${POD_IMAGES.join(" ")}`,
].map(phase => `/opt/kubernetes/install.sh ${phase}`);

/** `images`: the lesson's own. Lessons with equal setups share one prebuilt checkpoint. */
export function setupOf(
    { hosts, managers = 0, kafka, cassandra, hdfs, spark }: LessonCluster,
    images: readonly string[],
): ClusterSetup {
    if (kafka) return kafkaSetup;
    if (cassandra) return cassandraSetup;
    if (hdfs) return hdfsSetup;
    if (spark) return sparkSetup;
    if (hosts === undefined) {
        const path = "/usr/local/lib/unpack-kubernetes";
        return {
            scene: {
                files: [{ path, content: unpackKubernetes }],
                run: [`sh ${path}`, ...installKubernetes],
                hidden: false,
            },
            images: [KUBERNETES_IMAGE, ETCD_IMAGE, ...POD_IMAGES],
            memory: KUBERNETES_MEMORY,
        };
    }
    const pulled = images.filter(image => !PRESENT.test(image)).sort();
    return {
        scene: {
            files: Object.entries(hostScripts).map(([name, content]) => ({ path: `${SCRIPTS}/${name}`, content })),
            run: [["bash", `${SCRIPTS}/start`, hosts, managers, ...pulled.map(shellWord)].join(" ")],
            hidden: false,
        },
        images: pulled,
        memory: 0,
    };
}
