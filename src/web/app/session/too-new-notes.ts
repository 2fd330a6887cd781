import type { Agent } from "../../../machine/agent/agent";
import type { Shell } from "../../../machine/agent/shell";
import { tooNewNote } from "../../../course/checks/explain/too-new";
import { concatBytes, encodeText, type Bytes } from "../../../shared/bytes/bytes";
import type { Message } from "../../../shared/i18n/message";
import { translate } from "../../../shared/i18n/translate";

const NEWLINE = 10;

/** The shell's output, with Docker's versions between a command that it refused and the next prompt. */
export function withTooNewNotes(
    shell: Pick<Shell, "output" | "events" | "printed">,
    agent: Pick<Agent, "exec">,
): ReadableStream<Bytes> {
    let pending: Promise<Message | undefined> | undefined;
    shell.events.listen(event => {
        if (event.kind === "commandEnded" && event.code !== 0) pending = tooNewNote(agent, shell.printed());
    });
    const reader = shell.output.getReader();
    return new ReadableStream<Bytes>(
        {
            async pull(controller) {
                const { done, value } = await reader.read();
                if (done) return controller.close();
                const note = pending && (await pending);
                pending = undefined;
                if (!note) return controller.enqueue(value);
                // a command's end is reported just before the chunk that has its last lines, or the prompt
                const prompt = value.lastIndexOf(NEWLINE) + 1;
                const line = encodeText(`\x1b[2m${translate(note)}\x1b[0m\r\n`);
                controller.enqueue(concatBytes([value.subarray(0, prompt), line, value.subarray(prompt)]));
            },
            cancel: reason => reader.cancel(reason),
        },
        // reading ahead would put the shell's memory ahead of the screen
        { highWaterMark: 0 },
    );
}
