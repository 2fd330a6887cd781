/** What a broker of labmq answers. vm-images/hub/labstore/README.md describes it. */
import * as v from "valibot";
import type { Answering, Program } from "../../shared/domain/program-probe";

const list = <T extends v.GenericSchema>(item: T) => v.nullish(v.array(item), []);
const whole = v.nullish(v.number(), 0);

const partition = v.object({
    topic: v.string(),
    partition: v.number(),
    leader: v.nullish(v.string(), ""),
    replicas: list(v.string()),
    in_sync: list(v.string()),
    start: whole,
    /** Consumers get messages before this offset. */
    confirmed: whole,
    end: whole,
    /** How far each follower has copied. */
    copied: v.nullish(v.record(v.string(), v.number()), {}),
});
export type Partition = v.InferOutput<typeof partition>;

const group = v.object({
    name: v.string(),
    topic: v.string(),
    members: list(v.string()),
    partitions: list(v.object({ partition: v.number(), member: v.nullish(v.string(), ""), offset: whole, lag: whole })),
});
export type Group = v.InferOutput<typeof group>;

const status = v.object({
    broker: v.string(),
    version: v.number(),
    partitions: list(partition),
    groups: list(group),
});
export type BrokerStatus = v.InferOutput<typeof status>;

export const labmq: Program<BrokerStatus> = {
    port: 9092,
    isStartedBy: command => /\blabmq\b(?! view\b)/.test(command),
    ask: async get => v.parse(status, await get("/status")),
};

/** The topic in which the brokers keep their consumer groups. */
const GROUPS = "_groups";

/**
 * One picture from what all brokers say: the one with the highest version knows the leaders, and each leader its
 * partitions. Only the broker that looks after the groups lists them.
 */
export function topicsOf(brokers: readonly Answering<BrokerStatus>[]): {
    partitions: readonly Partition[];
    groups: readonly Group[];
} {
    const said = brokers.filter(({ silent }) => silent === undefined).map(({ answer }) => answer);
    const newest = [...said].sort((one, other) => other.version - one.version)[0];
    if (!newest) return { partitions: [], groups: [] };
    const leaderOf = ({ leader }: Partition) => said.find(({ broker }) => broker === leader);
    return {
        partitions: newest.partitions
            .filter(({ topic }) => topic !== GROUPS)
            .map(
                known =>
                    leaderOf(known)?.partitions.find(
                        ({ topic, partition }) => topic === known.topic && partition === known.partition,
                    ) ?? known,
            ),
        groups: said.flatMap(({ groups }) => groups),
    };
}
