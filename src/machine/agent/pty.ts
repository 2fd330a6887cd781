import { encodeText, type Bytes } from "../../shared/bytes/bytes";
import type { AttachOptions, Pty, PtyOptions } from "./agent";
import { openCall, QUICK, type Call } from "./call";
import { badReply } from "./failures";
import { encodeFrame, FRAME, parseObject, writeData } from "./frames";
import type { YamuxSession } from "./yamux";

/** Unread output in flight, bytes. Small, so that Ctrl-C takes effect at once even in a flood of output. */
const PTY_WINDOW = 64 << 10;

export async function openPty(session: YamuxSession, options: PtyOptions): Promise<Pty> {
    const { argv, env, cwd, columns, rows, keep } = options;
    const header = { op: "pty", argv, env, cwd, columns, rows, keep };
    return ptyOf(await openCall(session, header, { timeout: QUICK, window: PTY_WINDOW }));
}

export async function attachPty(
    session: YamuxSession,
    { name, seen, columns, rows }: AttachOptions,
): Promise<Pty & { from: number }> {
    const header = { op: "attach", name, from: seen, columns, rows };
    const call = await openCall(session, header, { timeout: QUICK, window: PTY_WINDOW });
    const { from } = call.reply;
    if (typeof from !== "number") throw badReply("a terminal without its position");
    return { ...ptyOf(call), from };
}

function ptyOf({ stream, input }: Call): Pty {
    let ended: (code: number) => void;
    let failed: (reason: unknown) => void;
    const exit = new Promise<number>((resolve, reject) => ((ended = resolve), (failed = reject)));
    exit.catch(() => undefined); // a caller that awaits `exit` still gets the error
    stream.onFailure = reason => failed(reason);
    const output = new ReadableStream<Bytes>(
        {
            async pull(controller) {
                try {
                    const { type, payload } = await input.frame();
                    if (type === FRAME.data) controller.enqueue(payload);
                    else if (type === FRAME.exit) {
                        const { code } = parseObject(payload);
                        if (typeof code !== "number") throw badReply("an exit without a code");
                        stream.end();
                        controller.close();
                        ended(code);
                    } else throw badReply(`frame type ${type}`);
                } catch (thrown) {
                    stream.reset(thrown);
                    throw thrown;
                }
            },
            cancel: reason => stream.reset(reason),
        },
        { highWaterMark: 0 },
    );
    return {
        output,
        exit,
        write: data => writeData(stream, typeof data === "string" ? encodeText(data) : data),
        resize: (columns, rows) =>
            void stream
                .write(encodeFrame(FRAME.resize, encodeText(JSON.stringify({ columns, rows }))))
                .catch(() => undefined), // it has already ended
        close: () => stream.reset(),
    };
}
