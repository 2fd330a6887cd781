import { Readable } from "node:stream";
import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { webStream } from "../../../../src/shared/node/file-serving/web-stream";

test("a file is read at its reader's pace, and closed when the reader cancels", async () => {
    let chunks = 0;
    const file = new Readable({
        read() {
            this.push(++chunks > 100 ? null : Buffer.alloc(64 << 10));
        },
    });
    const reader = webStream(file).getReader();
    await reader.read();
    await setImmediate();
    expect(chunks).toBeLessThan(10);
    await reader.cancel();
    expect(file.destroyed).toBe(true);
});
