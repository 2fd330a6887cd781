/** Lists what an author does in the terminals and the editor. */
import type { CommandRecord } from "../../../course/checks/check";
import { opensShell } from "../../../course/proposals/container-shell";
import { WORKSPACE, type WorkspaceChange } from "../../../course/workspace/workspace";
import { Store } from "../../../shared/state/store";
import { shellWord } from "../../../shared/text/shell-word";
import { programOf, scriptedCommand, type Action, type CommandAction } from "./take";

/** What they write is recorded in their place. */
const EDITORS = ["nano", "vi", "vim"];

export class Recorder {
    readonly actions = new Store<readonly Action[]>([]);
    #paths = new Set<string>();
    #isEditing = false;

    /** `files`: those of the workspace. */
    constructor(private readonly files: () => ReadonlyMap<string, Uint8Array>) {}

    clear(): void {
        this.#paths = new Set(this.files().keys());
        this.#isEditing = false;
        this.actions.set([]);
    }

    started(typed: string, terminal: number): void {
        const command = typed.trim();
        // until the next command, since the guest reports a file a moment after the editor has exited
        this.#isEditing = EDITORS.includes(programOf(command));
        if (!this.#isEditing && !/^(clear$|#|$)/.test(command))
            this.#add({ kind: "command", isKept: opensShell({ command }), command, terminal, printed: "" });
    }

    ended({ command, terminal, code, printed = "" }: CommandRecord): void {
        const { state } = this.actions;
        const at = state.findLastIndex(
            one =>
                one.kind === "command" &&
                one.terminal === terminal &&
                one.code === undefined &&
                one.command === command.trim(),
        );
        if (at < 0) return;
        const action = { ...(state[at] as CommandAction), code, printed };
        this.actions.set(state.with(at, { ...action, isKept: code === 0 && scriptedCommand(action) !== undefined }));
    }

    changed({ kind, path, by }: WorkspaceChange): void {
        const existed = this.#paths.has(path);
        if (kind === "removed") this.#paths.delete(path);
        else this.#paths.add(path);
        if (by === "guest" && (!this.#isEditing || /\.sw[op]$|~$/.test(path))) return;
        const { state } = this.actions;
        // the editor saves at every pause, and only the last version before a command matters
        const since = state.slice(state.findLastIndex(one => one.kind === "command") + 1);
        const earlier = since.filter(one => one.kind === "save").find(one => one.path === path);
        const isNew = earlier?.isNew ?? !existed;
        const content = this.files().get(path);
        const others = state.filter(one => one !== earlier);
        if (content) this.#add({ kind: "save", isKept: true, path, content, isNew, isStartFile: false }, others);
        else if (kind === "changed" || isNew) this.actions.set(others);
        else
            this.#add(
                {
                    kind: "command",
                    isKept: true,
                    command: `rm ${shellWord(`${WORKSPACE}/${path}`)}`,
                    terminal: 1,
                    code: 0,
                    printed: "",
                },
                others,
            );
    }

    #add(action: Action, before = this.actions.state): void {
        this.actions.set([...before, action]);
    }
}
