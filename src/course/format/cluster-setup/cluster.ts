/** The field `cluster`: a lesson runs on several Docker hosts, on Kubernetes, or beside a data system. */
import * as v from "valibot";
import { HOSTS, PLACES, type Host } from "../../../shared/domain/hosts";
import type { ClusterDefinition, ClusterSetup } from "./definition";
import { CLUSTERS, kindOf, LARGE_KINDS, type LargeKind } from "./registry";

const count = (least: number) =>
    v.pipe(
        v.number(),
        v.integer("must be a whole number"),
        v.minValue(least, `must be ${least} or more`),
        v.maxValue(HOSTS.length, `must be ${HOSTS.length} or less`),
    );

const flag = (kind: LargeKind) => v.pipe(v.optional(v.literal(true)), v.description(CLUSTERS[kind].flag!));
type Flags = Record<LargeKind, ReturnType<typeof flag>>;

const CHOICES = ["hosts", ...LARGE_KINDS] as const;
const quoted = CHOICES.map(name => `\`${name}\``);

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
                ...(Object.fromEntries(LARGE_KINDS.map(kind => [kind, flag(kind)])) as Flags),
            }),
            v.check(
                cluster => CHOICES.filter(name => cluster[name] !== undefined).length === 1,
                `needs exactly one of ${quoted.slice(0, -1).join(", ")} and ${quoted.at(-1)}`,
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

export const definitionOf = (cluster: LessonCluster | undefined): ClusterDefinition | undefined =>
    cluster && CLUSTERS[kindOf(cluster)];

/** `images`: the lesson's own. */
export const setupOf = (cluster: LessonCluster, images: readonly string[]): ClusterSetup =>
    CLUSTERS[kindOf(cluster)].setup(cluster, images);
