/** Starts a class: opens its data folder, and adds its routes to the one server. */
import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, join, resolve, sep } from "node:path";
import { DrydockError, messageOf } from "../../shared/errors";
import { CLASS_PATH } from "../api/routes";
import type { SandboxService } from "../../hosting/sandboxes/service";
import { startServer, type ServerOptions } from "../../hosting/server/server";
import { studentAddresses } from "./addresses";
import { ClassApi } from "./api";
import { Catalog } from "./catalog";
import { Classroom } from "./classroom";
import { ClassDatabase } from "./data/database";
import { addInstructorSecret, ensureClass, setTitle, type RosterFile } from "./data/settings";
import { allStudents, eraseDeleted } from "./data/students";
import { publishedLessons } from "./published-lessons";
import { replaceRoster, storedRoster } from "./roster";
import { ClassSandboxes, ownerOfToken } from "./sandboxes";

export interface ClassOptions {
    /** The data folder. It is made if it does not exist. */
    data: string;
    /** What to serve, and where. `host` defaults to every address. */
    server: ServerOptions;
    /** Default: as before, or for a new class the title of its course. */
    title?: string | undefined;
    /** Default: as before. null removes it. */
    roster?: RosterFile | null | undefined;
    /** Where students reach the server, if not at this computer's own addresses. Each ends in a slash. */
    addresses?: readonly string[];
    /** Invalidates the instructor's links of earlier starts. */
    revokeLinks?: boolean;
    /** Gives each signed-in student a sandbox. Closing the class closes it. */
    sandboxes?: SandboxService | undefined;
    /** For the instructor's terminal. */
    tell(text: string): void;
    now?: () => number;
    bodySeconds?: number;
}

export interface RunningClass {
    /** The page's address on this computer. */
    url: string;
    id: string;
    title: string;
    /** For students, the likeliest first. */
    addresses: string[];
    /** Formatted. */
    joinCode: string;
    isOpen: boolean;
    /** The instructor's. */
    secret: string;
    students: number;
    /** Entries; 0 without a roster. */
    roster: number;
    close(): Promise<void>;
}

const realPath = (path: string): string =>
    existsSync(path) || dirname(path) === path
        ? realpathSync.native(path)
        : join(realPath(dirname(path)), basename(path));

function refuseServed({ data, server: { dist, image, site } }: ClassOptions): void {
    if (site) return; // only the files that it lists are served
    const inside = (folder: unknown) =>
        typeof folder === "string" && (realPath(resolve(data)) + sep).startsWith(realPath(resolve(folder)) + sep);
    if (inside(dist) || inside(image))
        throw new DrydockError(
            "class.data-folder",
            `${data} is among the files that are served, so any student could download it.`,
            "Name another folder with --data.",
        );
}

/** Rejects as `ClassDatabase.open`, `Catalog.refresh`, `readRoster` and `startServer` do. */
export async function startClass(options: ClassOptions): Promise<RunningClass> {
    const { tell, sandboxes: service, addresses: named = [], now = Date.now } = options;
    refuseServed(options);
    const catalog = new Catalog(publishedLessons(options.server));
    await catalog.refresh();
    const db = await ClassDatabase.open(options.data);
    try {
        const secret = await db.write(() => {
            // the last course is the instructor's own, if they gave one
            ensureClass(db, catalog.lessons.at(-1)!.course);
            if (options.title !== undefined) setTitle(db, options.title);
            const unlisted = options.roster === undefined ? [] : replaceRoster(db, options.roster);
            if (unlisted.length > 0)
                tell(`These students have joined, but match no single entry of the roster: ${unlisted.join("; ")}.`);
            return addInstructorSecret(db, options.revokeLinks ?? false);
        });
        try {
            eraseDeleted(db);
        } catch (thrown) {
            tell(`A deleted student's data could not be erased from the database file yet. ${messageOf(thrown)}`);
        }

        const host = options.server.host ?? "0.0.0.0";
        let url = undefined as string | undefined;
        const addresses = () =>
            named.length > 0 || url === undefined ? [...named] : studentAddresses(url, host, options.server.tls?.cert);
        const sandboxes = service && new ClassSandboxes(service, db, tell);
        const room = new Classroom({ db, catalog, roster: storedRoster(db), sandboxes, addresses, now, tell });
        const api = new ClassApi(room, { addresses: named, bodySeconds: options.bodySeconds, tell });
        const served: ServerOptions = {
            ...options.server,
            host,
            routes: {
                ...options.server.routes,
                [`/${CLASS_PATH}`]: (request, response) => api.handle(request, response),
            },
            config: { ...options.server.config, class: true },
        };
        const ownerOf = async (token: string): Promise<string | undefined> => ownerOfToken(db, token);
        const server = await startServer(
            service?.serve(served, { kind: "class", ownerOf, addresses: named }) ?? served,
        );
        url = server.url;
        const stop = room.start();
        const { about, joinCode, roster } = room.settings();
        return {
            url,
            id: about.id,
            title: about.title,
            addresses: addresses(),
            joinCode,
            isOpen: about.joining !== "closed",
            secret,
            students: allStudents(db).length,
            roster: roster.length,
            async close() {
                stop();
                api.close();
                await service?.close();
                await server.close();
                await db.close();
            },
        };
    } catch (thrown) {
        await db.close();
        throw thrown;
    }
}
