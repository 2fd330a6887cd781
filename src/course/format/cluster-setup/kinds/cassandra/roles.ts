/** The tokens that a Cassandra node says it has, read with version 4 of the CQL protocol. */
import * as v from "valibot";
import type { ByteReader } from "../../../../../shared/bytes/byte-reader";
import { decodeText, encodeText, type Bytes } from "../../../../../shared/bytes/bytes";
import type { Answering, Program } from "../../../../../shared/domain/program-probe";

const OPCODE = { startup: 1, ready: 2, query: 7, result: 8 };
const LEVEL_ONE = [0, 1];

/** Bytes. */
const LARGEST_RESPONSE = 65_536;

/** Both are for fewer than 256 bytes. */
const text = (value: string): number[] => [0, value.length, ...encodeText(value)];
const frame = (opcode: number, body: number[]): Bytes =>
    Uint8Array.of(4, 0, 0, 0, opcode, 0, 0, 0, body.length, ...body);

const STARTUP = [0, 1, ...text("CQL_VERSION"), ...text("3.0.0")];
const QUERY = [0, 0, ...text("SELECT JSON cluster_name, tokens FROM system.local"), ...LEVEL_ONE, 0];

async function readBody(response: ByteReader, opcode: number): Promise<string> {
    const header = new DataView((await response.read(9)).buffer);
    const size = header.getUint32(5);
    if (header.getUint8(4) !== opcode || size > LARGEST_RESPONSE) throw new Error("Unexpected CQL response.");
    return decodeText(await response.read(size));
}

const localRow = v.object({
    cluster_name: v.string(),
    tokens: v.array(v.pipe(v.string(), v.regex(/^-?\d{1,19}$/))),
});
export type CassandraNode = v.InferOutput<typeof localRow>;

export const cassandra: Program<CassandraNode> = {
    port: 9042,
    isStartedBy: command => /(^|[ /])cassandra -f/.test(command),
    // once for each process: tokens hardly ever move, and a query takes seconds of the VM's time
    ask: async (_get, last, _all, send) =>
        last ??
        send(frame(OPCODE.startup, STARTUP), async (response, sendNext) => {
            await readBody(response, OPCODE.ready);
            await sendNext(frame(OPCODE.query, QUERY));
            // the only row ends the result
            const result = await readBody(response, OPCODE.result);
            return v.parse(localRow, JSON.parse(result.slice(result.indexOf('{"cluster_name"'))));
        }),
};

export interface TokenOwner {
    container: string;
    tokens: string[];
    /** Of the ring, from 0 to 1, without replicas. */
    share: number;
}

/** Of the default partitioner, Murmur3. */
const RING = 2 ** 64;

/** A token owns the range after the one before it in the same cluster. */
export const tokenOwners = (nodes: readonly Answering<CassandraNode>[]): TokenOwner[] =>
    nodes.map(({ container, answer: { cluster_name: cluster, tokens } }) => {
        const ring = nodes
            .flatMap(({ answer }) => (answer.cluster_name === cluster ? answer.tokens.map(Number) : []))
            .sort((one, other) => one - other);
        const rangeOf = (token: number): number => token - (ring[ring.indexOf(token) - 1] ?? ring.at(-1)! - RING);
        return { container, tokens, share: tokens.reduce((sum, token) => sum + rangeOf(Number(token)), 0) / RING };
    });
