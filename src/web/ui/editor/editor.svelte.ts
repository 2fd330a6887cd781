import { decodeText, type Bytes } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { Lifetime, type Stop } from "../../../shared/async/lifetime";
import { Signal } from "../../../shared/state/store";
import { msg } from "../../../shared/i18n/message";
import { t } from "../../../shared/i18n/translate";
import type { EditedFiles, WorkspaceChange, WorkspaceEntry } from "../../../course/workspace/workspace";
import { explain } from "../common/explain";
import type { Notices } from "../common/notices.svelte";
import type { Question } from "../common/question.svelte";
import { Watched } from "../common/watched.svelte";
import { OpenFile } from "./open-file.svelte";
import { textOf } from "./text";
import { TrashView } from "./trash-view.svelte";

/** Milliseconds without typing after which the file is saved. */
const SAVE_AFTER_MILLISECONDS = 700;

/** A text that waits for the student's consent before it replaces a file. */
export interface Proposal {
    path: string;
    before: string;
    after: string;
    /** The dialog's heading. */ title: string;
}

/** The open files: which one is shown, how they are saved, and how changes from outside affect them. */
export class Editor {
    /** undefined for files that have none. */
    readonly trash: TrashView | undefined;
    #open = $state.raw<readonly OpenFile[]>([]);
    #active = $state.raw<OpenFile>();
    readonly #settled = new Signal<{ path: string; accepted: boolean }>();
    #proposals = $state.raw<readonly Proposal[]>([]);
    readonly #entries: Watched<readonly WorkspaceEntry[]>;
    readonly #timers = new Map<OpenFile, ReturnType<typeof setTimeout>>();
    readonly #saves = new Map<OpenFile, Promise<void>>();
    /** Whether `unsaved` has every text that is not saved. */
    #isBackedUp = true;

    constructor(
        private readonly workspace: EditedFiles,
        private readonly notices: Notices,
        /** Whether the lesson wrote this text, and not the student. Such a text may be replaced without asking. */
        private readonly isLessons: (text: string) => boolean,
        private readonly onShown: () => void,
        question?: Pick<Question, "ask">,
    ) {
        this.#entries = new Watched(workspace.files);
        const { trash } = workspace;
        this.trash =
            trash && question && new TrashView(trash, { notices, question, saveAll: () => this.#saveForTrash() });
    }

    get open(): readonly OpenFile[] {
        return this.#open;
    }

    get active(): OpenFile | undefined {
        return this.#active;
    }

    get proposal(): Proposal | undefined {
        return this.#proposals[0];
    }

    get entries(): readonly WorkspaceEntry[] {
        return this.#entries.state;
    }

    has(path: string): boolean {
        return this.entries.some(entry => entry.path === path);
    }

    /** Starts following the workspace, and brings back what was unsaved when the page last closed. */
    start(): Stop {
        const lifetime = new Lifetime();
        lifetime.add(
            this.workspace.changes(({ path, by }: WorkspaceChange) => {
                if (by !== "editor") void this.#guarded(() => this.#changed(path, by === "reset"));
            }),
        );
        const onLeave = (event: BeforeUnloadEvent): void => {
            const saved = this.workspace.saved?.state;
            // a tab that has lost its lesson reloads itself, and has said that it saves nothing
            const failed = saved?.kind === "failed" && saved.error.code !== "storage.taken";
            if (failed || !this.#isBackedUp) event.preventDefault();
        };
        addEventListener("beforeunload", onLeave);
        lifetime.add(() => removeEventListener("beforeunload", onLeave));
        void this.#guarded(() => this.#recover());
        return lifetime.end;
    }

    async show(path: string, options: { line?: number; quiet?: boolean } = {}): Promise<void> {
        try {
            let file = this.#find(path);
            if (!file) {
                const bytes = await this.#read(path);
                if (!bytes)
                    return this.notices.problem(
                        t("There is no {path} in the workspace.", { path }),
                        t("Create it, or press Save above its text in the lesson."),
                    );
                const text = textOf(path, bytes);
                file = this.#find(path) ?? this.#add(path, text);
            }
            this.#active = file;
            if (!options.quiet) this.onShown();
            if (options.line !== undefined) file.reveal(options.line);
        } catch (thrown) {
            explain(this.notices, thrown);
        }
    }

    /** A file's text as it stands in the editor, else as saved; undefined if there is none. */
    async textAt(path: string): Promise<string | undefined> {
        const open = this.#find(path);
        if (open) return open.text;
        const bytes = await this.#read(path);
        return bytes && decodeText(bytes);
    }

    choose(file: OpenFile): void {
        this.#active = file;
    }

    async close(file: OpenFile): Promise<void> {
        if (file.dirty && !(await this.save(file))) return;
        this.#drop(file);
    }

    /** The surface reports typing. */
    edited(file: OpenFile, text: string): void {
        file.edit(text);
        this.#backUpTexts();
        clearTimeout(this.#timers.get(file));
        if (file.dirty && !file.conflict)
            this.#timers.set(
                file,
                // a conflict may come up meanwhile, and only the student settles it
                setTimeout(() => void (file.conflict ?? this.save(file)), SAVE_AFTER_MILLISECONDS),
            );
    }

    /** Resolves to true when the file is stored. A file has one save at a time, so that an older text is never stored last. */
    async save(file: OpenFile): Promise<boolean> {
        clearTimeout(this.#timers.get(file));
        await this.#saves.get(file);
        if (!file.dirty && file.conflict?.kind !== "removed") return true;
        const { text, path } = file;
        const saving = this.workspace.write(path, text).then(() => file.markSaved(text));
        this.#saves.set(
            file,
            saving.catch(() => undefined),
        ); // the next save waits until this one has ended, whatever its result
        try {
            await saving;
            this.#backUpTexts();
            return true;
        } catch (thrown) {
            explain(this.notices, thrown);
            return false;
        }
    }

    async saveAll(): Promise<void> {
        await Promise.all(this.#open.filter(file => file.dirty && !file.conflict).map(file => this.save(file)));
    }

    /** Gives a file a new text: at once if that loses nothing of the student's, otherwise after showing the changes. */
    async propose(path: string, after: string, title = t("Save as {path}", { path })): Promise<void> {
        try {
            const bytes = await this.#read(path);
            const before = this.#find(path)?.text ?? (bytes && decodeText(bytes));
            if (before === after) {
                await this.show(path);
                return this.notices.say(t("{path} already has this text.", { path }));
            }
            if (before === undefined || before.trim() === "" || this.isLessons(before))
                return await this.#put(path, after);
            this.#proposals = [...this.#proposals.filter(other => other.path !== path), { path, before, after, title }];
        } catch (thrown) {
            explain(this.notices, thrown);
        }
    }

    /** As `propose`; resolves when the student has decided, to whether the file has the new text. */
    async offer(path: string, after: string, title: string): Promise<boolean> {
        await this.propose(path, after, title);
        if (!this.#proposals.some(proposal => proposal.path === path)) return this.#find(path)?.text === after;
        return new Promise(resolve => {
            const stop = this.#settled.listen(settled => {
                if (settled.path !== path) return;
                stop();
                resolve(settled.accepted);
            });
        });
    }

    async settle(accepted: boolean): Promise<void> {
        const proposal = this.#proposals[0];
        this.#proposals = this.#proposals.slice(1);
        if (!proposal) return;
        const { path, after } = proposal;
        try {
            this.#settled.emit({ path, accepted: accepted && (await this.#overwrite(path, after)) });
        } catch (thrown) {
            this.#settled.emit({ path, accepted: false });
            explain(this.notices, thrown);
        }
    }

    async create(path: string): Promise<void> {
        await this.#guarded(async () => {
            await this.workspace.create(path, "file");
            await this.show(path);
        });
    }

    /** The page has written to the workspace, but not through the editor. Unsaved text is not lost. */
    async refresh(): Promise<void> {
        for (const { path } of this.#open) await this.#guarded(() => this.#changed(path, false));
    }

    async makeFolder(path: string): Promise<void> {
        await this.#guarded(() => this.workspace.create(path, "folder"));
    }

    async rename(from: string, to: string): Promise<void> {
        await this.#guarded(async () => {
            await this.saveAll();
            await this.workspace.rename(from, to);
            for (const file of this.#open) {
                if (file.path === from) file.path = to;
                else if (file.path.startsWith(`${from}/`)) file.path = to + file.path.slice(from.length);
            }
            this.#backUpTexts();
        });
    }

    /** Deletes a file, or a folder with everything in it. */
    async remove(path: string): Promise<void> {
        await (this.trash?.remove(path) ?? this.#guarded(() => this.workspace.remove(path)));
    }

    /** The student chose between their text and the one from outside. */
    async resolve(file: OpenFile, choice: "mine" | "theirs"): Promise<void> {
        const { conflict } = file;
        if (!conflict) return;
        if (choice === "mine") {
            await this.#guarded(async () => {
                await this.workspace.write(file.path, file.text);
                file.markSaved(file.text);
            });
        } else if (conflict.kind === "changed") file.replace(conflict.text);
        else this.#drop(file);
        this.#backUpTexts();
    }

    async #overwrite(path: string, text: string): Promise<boolean> {
        const write = (): Promise<void> => this.#put(path, text);
        return this.trash?.overwrite(path, write) ?? write().then(() => true);
    }

    async #put(path: string, text: string): Promise<void> {
        await this.workspace.write(path, text);
        this.#find(path)?.replace(text);
        this.#backUpTexts();
        await this.show(path);
    }

    /** A text in conflict is not in the workspace, so the trash would have no copy of it. */
    async #saveForTrash(): Promise<void> {
        await this.saveAll();
        const waiting = this.#open.find(({ dirty, conflict }) => dirty && conflict);
        if (!waiting) return;
        this.#active = waiting;
        throw new DrydockError(
            "editor.unsaved",
            msg("{path} has two versions, and yours is not saved.", { path: waiting.path }),
            msg("Choose one in the editor, then try again."),
        );
    }

    /** At every keystroke, since no event announces a crash or a tab that the system discards. */
    #backUpTexts(): void {
        const texts = this.#open.filter(({ dirty }) => dirty).map(({ path, text, base }) => ({ path, text, base }));
        this.#isBackedUp = this.workspace.unsaved?.write(texts) ?? texts.length === 0;
    }

    /** A text whose file has changed since waits for the student, as any conflict does. */
    async #recover(): Promise<void> {
        const texts = this.workspace.unsaved?.read() ?? [];
        if (texts.length === 0) return;
        for (const { path, text, base } of texts) {
            const bytes = await this.#read(path);
            const stored = bytes && new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
            if (stored === text) continue;
            const file = this.#find(path) ?? this.#add(path, base);
            file.replace(text, base);
            if (stored === undefined) file.conflict = { kind: "removed" };
            else if (stored !== base) file.conflict = { kind: "changed", text: stored };
            this.#active = file;
        }
        this.#backUpTexts();
        await this.saveAll();
    }

    /** The file at `path`, or files below it, were changed outside the editor. `force`: the student asked for it. */
    async #changed(path: string, force: boolean): Promise<void> {
        for (const file of this.#open.filter(one => one.path === path || one.path.startsWith(`${path}/`))) {
            await this.#saves.get(file);
            const bytes = await this.#read(file.path);
            if (!bytes) {
                if (file.dirty && !force) file.conflict = { kind: "removed" };
                else this.#drop(file);
                continue;
            }
            const text = decodeText(bytes);
            if (file.isSaved(text) && !force) continue;
            if (file.text === text) file.markSaved(text);
            else if (file.dirty && !force) file.conflict = { kind: "changed", text };
            else file.replace(text);
            this.#backUpTexts();
        }
    }

    /** undefined if there is no such file. */
    async #read(path: string): Promise<Bytes | undefined> {
        try {
            return await this.workspace.read(path);
        } catch (thrown) {
            if (thrown instanceof DrydockError && thrown.code === "workspace.missing") return undefined;
            throw thrown;
        }
    }

    async #guarded(work: () => Promise<void>): Promise<void> {
        try {
            await work();
        } catch (thrown) {
            explain(this.notices, thrown);
        }
    }

    #find(path: string): OpenFile | undefined {
        return this.#open.find(file => file.path === path);
    }

    #add(path: string, text: string): OpenFile {
        const file = new OpenFile(path, text);
        this.#open = [...this.#open, file];
        return file;
    }

    #drop(file: OpenFile): void {
        clearTimeout(this.#timers.get(file));
        const at = this.#open.indexOf(file);
        this.#open = this.#open.filter(other => other !== file);
        if (this.#active === file) this.#active = this.#open[Math.min(at, this.#open.length - 1)];
        this.#backUpTexts();
    }
}
