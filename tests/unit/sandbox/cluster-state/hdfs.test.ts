import { expect, test, vi } from "vitest";
import { ByteReader } from "../../../../src/shared/bytes/byte-reader";
import { hdfs } from "../../../../src/course/format/cluster-setup/kinds/hdfs/roles";

const ask = (...lines: string[]) =>
    hdfs.ask(vi.fn(), undefined, true, (_request, read) =>
        read(new ByteReader(new Blob([`HTTP/1.1 200 OK\r\n\r\n${lines.join("\n")}\n`]).stream()), vi.fn()),
    );
const BLOCK = "BP-1-10.0.0.1-2:blk_3_4 len=5";

test("blocks have their file and their replicas, or none", async () => {
    const report = await ask(
        "/ <dir>",
        "/Grüße 1 bytes, x 10 bytes, replicated: replication=2, 2 block(s):  MISSING 1 blocks of total size 5 B",
        `0. ${BLOCK} Live_repl=2  [/default-rack/10.0.0.3:9866, /default-rack/10.0.0.2:9866]`,
        `1. ${BLOCK} MISSING!`,
        "Status: CORRUPT",
    );
    expect(report).toEqual({
        complete: true,
        blocks: [
            { file: "/Grüße 1 bytes, x", index: 0, addresses: ["10.0.0.2", "10.0.0.3"] },
            { file: "/Grüße 1 bytes, x", index: 1, addresses: [] },
        ],
    });
});

test("a long report is cut, and says so", async () => {
    const { blocks, complete } = await ask(...Array<string>(101).fill(`0. ${BLOCK}`), "Status: HEALTHY");
    expect([blocks.length, complete]).toEqual([100, false]);
    expect(await ask(...Array<string>(1_000).fill("/a <dir>"))).toEqual({ blocks: [], complete: false });
});

test("another server's response is refused", () => expect(ask("<html>")).rejects.toThrow("closed the connection"));
