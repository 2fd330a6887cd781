/** The pages' own ends of a class's WebSockets, without a browser, for the tests and the benchmark. */
import { WebSocket as NodeSocket } from "ws";
import type { ClassClient } from "../../src/classroom/api/client";
import { LIVE_PATH, type FileMessage, type ScreenMessage } from "../../src/classroom/api/live/protocol";
import type { RemoteTerminal } from "../../src/classroom/api/live/remote-terminal";
import type { DeskListener, SharedDesk } from "../../src/classroom/api/live/shared-desk";
import { connectTo, type Connect } from "../../src/classroom/api/live/socket";
import { StudentLink } from "../../src/classroom/api/live/student-link";
import { Watcher } from "../../src/classroom/api/live/watcher";
import type { Stop } from "../../src/shared/async/lifetime";
import type { ClassAccess } from "./students";

type Site = Pick<ClassAccess, "url">;

export const connector = ({ url }: Site): Connect => connectTo(url, NodeSocket as never);

/** Without the pages' code, for what they would never send. */
export const rawSocket = ({ url }: Site, ticket: string): NodeSocket =>
    new NodeSocket(`${url.replace(/^http/, "ws")}${LIVE_PATH}?ticket=${ticket}`);

export const opensWith = (site: Site, ticket: string): Promise<boolean> =>
    new Promise(resolve => {
        const socket = rawSocket(site, ticket).on("error", () => resolve(false));
        socket.on("open", () => {
            resolve(true);
            socket.close();
        });
    });

export const askToWatch = async (site: Site, staff: ClassClient, student: number): Promise<Watcher> =>
    new Watcher(connector(site), (await staff.call("board/watch", { student })).ticket);

/** What it shows now. */
export function textOf(terminal: RemoteTerminal | undefined): string {
    let shown = "";
    terminal?.follow(({ text }) => (shown = text))();
    return shown;
}

/** A terminal that echoes what is typed, in place of a guest. */
export class EchoDesk implements SharedDesk {
    isGraded = false;
    isTerminalVisible = true;
    file: FileMessage["file"] = null;
    readonly typed: { text: string; staff: string }[] = [];
    #text = "";
    #listener: DeskListener | undefined;

    constructor(public lesson: string) {}

    print(text: string): void {
        this.#text = (this.#text + text).slice(-80_000);
        this.#listener?.onOutput(text);
    }

    edit(file: FileMessage["file"]): void {
        this.file = file;
        this.#listener?.onFile?.(file);
    }

    open(lesson: string): void {
        this.lesson = lesson;
        this.#listener?.onLesson?.(lesson);
    }

    showTerminal(): void {
        this.isTerminalVisible = true;
    }

    snapshot(): Omit<ScreenMessage, "kind"> {
        return { columns: 80, rows: 24, text: this.#text };
    }

    follow(listener: DeskListener): Stop {
        this.#listener = listener;
        listener.onFile?.(this.file);
        return () => (this.#listener = undefined);
    }

    type(text: string, staff: string): void {
        this.typed.push({ text, staff });
        this.print(text);
    }
}

/** The page of a student who agrees to every request. Stop it when done. */
export function agreeingPage(site: Site, client: ClassClient, desk: SharedDesk): StudentLink {
    const link = new StudentLink(client, connector(site), () => undefined);
    link.sharing.subscribe(state => {
        if (state?.stage === "asked") link.sharing.allowWatching(desk);
        if (state?.stage === "asked-to-type") link.sharing.allowTyping();
    });
    link.start();
    return link;
}
