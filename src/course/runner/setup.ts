/** Sets a scene in the guest: its files, then its commands. The page and `solve` do it in the same way. */
import type { Agent } from "../../machine/agent/agent";
import { limited } from "../../shared/async/abort";
import { DrydockError, textWithAdviceOf } from "../../shared/errors";
import { msg, type Translatable } from "../../shared/i18n/message";
import { inEnglish } from "../../shared/i18n/translate";
import type { FileContent } from "../format/file-tree";
import type { Scene } from "../format/setup";
import { WORKSPACE } from "../workspace/workspace";

/** What a scene does, one after the other. */
export type SceneAct = { kind: "file"; path: string } | { kind: "run"; command: string };

export const actsOf = ({ files, run }: Pick<Scene, "files" | "run">): SceneAct[] => [
    ...files.map(({ path }): SceneAct => ({ kind: "file", path })),
    ...run.map((command): SceneAct => ({ kind: "run", command })),
];

/** The act that did not succeed; the ones after it were not tried. */
export interface SceneFailure {
    act: SceneAct;
    /** What happened, one sentence in English. */
    message: string;
    /** The same, for the student. */
    text?: Translatable;
    /** The last lines that the command printed. */
    output: string;
    /** The command ran to its end, so neither a timeout nor the machine is the cause. */
    hasExited?: true;
    /** The milliseconds after which the command was given up. */
    timeout?: number;
}

export interface SceneGuest {
    agent: Pick<Agent, "exec"> & { files: Pick<Agent["files"], "write"> };
    /** Writes a file of the workspace, so that the browser keeps it and the editor shows it. */
    write(path: string, content: FileContent): Promise<void>;
}

export interface SceneOptions {
    signal?: AbortSignal;
    /** The student has the files of the workspace already, and may have changed them. */
    keepFiles?: boolean;
    /** Called before each act, with its place among `actsOf`. */
    onAct?: (index: number) => void;
}

/** For one command: pulling an image or building one takes minutes on a busy machine. */
const COMMAND_MINUTES = 10;

/** Lines of a command's output that are shown. */
const LINES = 20;

const worded = (text: Translatable): Pick<SceneFailure, "message" | "text"> => ({ message: inEnglish(text), text });

/** Resolves to undefined when the scene is set. Rejects only with the signal's reason. */
export async function setScene(
    scene: Scene,
    { agent, write }: SceneGuest,
    { signal, keepFiles = false, onAct }: SceneOptions = {},
): Promise<SceneFailure | undefined> {
    const contents = new Map(scene.files.map(({ path, content }) => [path, content]));
    for (const [index, act] of actsOf(scene).entries()) {
        signal?.throwIfAborted();
        onAct?.(index);
        try {
            const failure =
                act.kind === "run"
                    ? await runCommand(act.command, agent, signal)
                    : await putFile(act.path, contents.get(act.path)!, keepFiles);
            if (failure) return { act, ...failure };
        } catch (thrown) {
            signal?.throwIfAborted();
            return {
                act,
                ...worded(textWithAdviceOf(thrown)),
                output: "",
                ...(thrown instanceof DrydockError &&
                    thrown.code === "scene.timeout" && { timeout: COMMAND_MINUTES * 60_000 }),
            };
        }
    }
    return undefined;

    async function putFile(path: string, content: FileContent, keep: boolean): Promise<undefined> {
        if (path.startsWith("/")) await agent.files.write(path, content, signal ? { signal } : {});
        else if (!keep) await write(path, content);
    }
}

async function runCommand(
    command: string,
    agent: SceneGuest["agent"],
    signal: AbortSignal | undefined,
): Promise<Omit<SceneFailure, "act"> | undefined> {
    const late = () =>
        new DrydockError(
            "scene.timeout",
            msg("The command did not exit within {minutes, plural, one {# minute} other {# minutes}}.", {
                minutes: COMMAND_MINUTES,
            }),
            msg("Try again when nothing else is running."),
        );
    // one stream, in the order in which it was printed, as a terminal would show it
    const argv = ["sh", "-c", `exec 2>&1\n${command}`];
    const { stdout, stderr, code } = await limited(both => agent.exec(argv, { cwd: WORKSPACE, signal: both }), {
        milliseconds: COMMAND_MINUTES * 60_000,
        late,
        signal,
    });
    if (code === 0) return undefined;
    const output = `${stdout}${stderr}`.replace(/\x1b\[[0-9;?]*[A-Za-z]/g, "").trimEnd();
    return {
        ...worded(msg("The command exited with code {code}.", { code })),
        output: output.split("\n").slice(-LINES).join("\n"),
        hasExited: true,
    };
}
