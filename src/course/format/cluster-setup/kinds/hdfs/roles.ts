/** Where an HDFS NameNode says that the blocks are. Its `fsck` has all files in one response, unlike WebHDFS. */
import { encodeText } from "../../../../../shared/bytes/bytes";
import type { Program } from "../../../../../shared/domain/program-probe";

export interface Block {
    file: string;
    /** In its file, from 0. */
    index: number;
    /** Of the DataNodes that have a replica. */
    addresses: string[];
}

export interface BlockLocations {
    blocks: Block[];
    /** False if the report was cut at one of the limits. */
    complete: boolean;
}

const MOST_BLOCKS = 100;
const MOST_LINES = 1_000;
/** Bytes. */
const LONGEST_LINE = 10_000;

/** Version 1.0, so that the response is not chunked. */
const REQUEST = "GET /fsck?ugi=hadoop&files=1&blocks=1&racks=1 HTTP/1.0\r\n\r\n";

export const hdfs: Program<BlockLocations> = {
    port: 9870,
    isStartedBy: command => /\bhdfs namenode\b/.test(command),
    ask: (_get, _last, _all, send) =>
        send(encodeText(REQUEST), async response => {
            const blocks: Block[] = [];
            let file = "";
            for (let lines = 0; lines < MOST_LINES; lines++) {
                const line = await response.readLine(LONGEST_LINE);
                if (line.startsWith("Status:")) return { blocks, complete: true };
                file = /^(\/.*) \d+ bytes, /.exec(line)?.[1] ?? file;
                if (!/^\d+\. BP-/.test(line)) continue;
                if (blocks.length === MOST_BLOCKS) break;
                const addresses = [...line.matchAll(/\/([\d.]+):\d+/g)].map(match => match[1]!).sort();
                blocks.push({ file, index: parseInt(line), addresses });
            }
            return { blocks, complete: false };
        }),
};
