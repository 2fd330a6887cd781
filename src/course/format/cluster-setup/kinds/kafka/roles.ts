/** What a Kafka broker knows of partitions: version 4 of the protocol's Metadata request. */
import { decodeText, type Bytes } from "../../../../../shared/bytes/bytes";
import type { Answering, Program } from "../../../../../shared/domain/program-probe";

export interface KafkaPartition {
    topic: string;
    partition: number;
    /** Brokers' ids. undefined: the partition has no leader. */
    leader: number | undefined;
    replicas: number[];
    inSync: number[];
}

/** Size, API key, version, correlation id, no client id, all topics, create none. */
const REQUEST = [[0, 0, 0, 15], [0, 3], [0, 4], [0, 0, 0, 1], [255, 255], [255, 255, 255, 255], [0]].flat();

/** Bytes: over a thousand partitions. */
const LARGEST_RESPONSE = 1 << 16;

/** Without Kafka's internal topics. Throws a RangeError if `response`, which lacks its size, is something else. */
export function parseMetadata(response: Bytes): KafkaPartition[] {
    const view = new DataView(response.buffer, response.byteOffset, response.byteLength);
    let at = 0;
    const take = (bytes: number): number => (at += bytes) - bytes;
    const int32 = (): number => view.getInt32(take(4));
    const text = (): string => decodeText(response.subarray(take(Math.max(0, view.getInt16(take(2)))), at));
    const list = <T>(item: () => T): T[] => {
        const items: T[] = [];
        for (let count = int32(); count > 0; count--) items.push(item());
        return items;
    };
    const byId = (one: number, other: number): number => one - other;

    take(8); // correlation id, throttle time
    list(() => [int32(), text(), int32(), text()]); // brokers
    text(); // cluster id
    take(4); // controller
    const topics = list(() => {
        take(2); // error code
        const [topic, isInternal] = [text(), view.getInt8(take(1))];
        const partitions = list((): KafkaPartition => {
            take(2); // error code
            const [partition, leader, replicas, inSync] = [int32(), int32(), list(int32), list(int32).sort(byId)];
            return { topic, partition, leader: leader < 0 ? undefined : leader, replicas, inSync };
        });
        return isInternal ? [] : partitions;
    });
    return topics.flat().sort((one, other) => one.topic.localeCompare(other.topic) || one.partition - other.partition);
}

export const kafka: Program<KafkaPartition[]> = {
    port: 9092,
    isStartedBy: command => /\/etc\/kafka\/docker\/run|kafka-server-start/.test(command),
    ask: (_get, _last, _all, send) =>
        send(Uint8Array.from(REQUEST), async response => {
            const size = new DataView((await response.read(4)).buffer).getUint32(0);
            if (size > LARGEST_RESPONSE) throw new RangeError("The response is too large.");
            return parseMetadata(await response.read(size));
        }),
};

export interface KafkaReport {
    containers: string[];
    partitions: KafkaPartition[];
}

/** Each different report once, the most common first: a broker that is cut off keeps telling what it knew last. */
export function reportsOf(brokers: readonly Answering<KafkaPartition[]>[]): KafkaReport[] {
    const reports = new Map<string, KafkaReport>();
    for (const { container, answer } of brokers.filter(({ silent }) => silent === undefined)) {
        const key = JSON.stringify(answer);
        reports.set(key, { containers: [...(reports.get(key)?.containers ?? []), container], partitions: answer });
    }
    return [...reports.values()].sort((one, other) => other.containers.length - one.containers.length);
}
