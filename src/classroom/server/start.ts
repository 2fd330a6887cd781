/** Starts a class: opens its data folder, and adds its routes to the one server. */
import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, join, resolve, sep } from "node:path";
import { GitEndpoint } from "./projects/git-endpoint";
import { isExamLesson } from "../../course/format/lesson-address";
import type { Stop } from "../../shared/async/lifetime";
import { DrydockError } from "../../shared/errors";
import { LTI_PATH } from "../api/lti";
import { CLASS_PATH } from "../api/routes";
import type { RelayEndpoint } from "../../hosting/relay/endpoint";
import type { SandboxService } from "../../hosting/sandboxes/service";
import { startServer, type ServerOptions } from "../../hosting/server/server";
import { studentAddresses } from "./addresses";
import { ClassApi } from "./api";
import { loadOutline } from "./assignments/pins";
import { Catalog } from "./catalog";
import { Classes } from "./classes";
import type { ClassroomParts } from "./classroom";
import { loadCourses, withClassCourses } from "./courses/serving";
import { ClassDatabase } from "./data/database";
import { addInstructorSecret, ensureClass, setTitle, type RosterFile } from "./data/settings";
import { allStudents } from "./data/students";
import type { ExamCourse } from "./exams/exam-course";
import { watchOutages } from "./exams/outages";
import { LiveEndpoint } from "./live/endpoint";
import { LtiService } from "./lti/service";
import type { Log } from "./operations/log";
import { publishedLessons } from "./published-lessons";
import { countUndecided, followRoster } from "./projects/teams/roster-teams";
import { replaceRoster } from "./replace-roster";
import { ownerOfToken } from "./sandboxes";
import type { Verifier } from "./verification/queue";

export interface ClassOptions {
    /** The data folder. It is made if it does not exist. */
    data: string;
    /** What to serve, and where. `host` defaults to every address. */
    server: ServerOptions;
    /** The courses for exams. They must not be among those of `server`. */
    exams?: readonly ExamCourse[];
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
    /** Gives signed-in students' VMs internet access. Closing the class closes it. */
    relay?: RelayEndpoint | undefined;
    /** Replays challenges as their results arrive. */
    verifier?: Verifier | undefined;
    sourceOf?: ClassroomParts["sourceOf"];
    /** Challenges outside exams count as reported, instead of being held until they are verified. */
    countsUnverified?: boolean | undefined;
    /** The folder for backups. Without it there are no daily ones, and others go into the data folder. */
    backups?: string | undefined;
    log?: Log | undefined;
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
    classes: Classes;
    close(): Promise<void>;
}

const realPath = (path: string): string =>
    existsSync(path) || dirname(path) === path
        ? realpathSync.native(path)
        : join(realPath(dirname(path)), basename(path));

function refuseServed(data: string, flag: string, { dist, image, site }: ServerOptions): void {
    if (site) return; // only the files that it lists are served
    const inside = (folder: unknown) =>
        typeof folder === "string" && (realPath(resolve(data)) + sep).startsWith(realPath(resolve(folder)) + sep);
    if (inside(dist) || inside(image))
        throw new DrydockError(
            "class.data-folder",
            `${data} is among the files that are served, so any student could download it.`,
            `Name another folder with ${flag}.`,
        );
}

/** Rejects as `ClassDatabase.openDeferred`, `Catalog.refresh`, `readRoster` and `startServer` do. */
export async function startClass(options: ClassOptions): Promise<RunningClass> {
    const { tell, sandboxes: service, addresses: named = [], now = Date.now } = options;
    const { verifier, countsUnverified = false, backups, log = () => undefined } = options;
    refuseServed(options.data, "--data", options.server);
    if (backups !== undefined) refuseServed(backups, "--backups", options.server);
    const catalog = new Catalog(publishedLessons(options.server), options.exams);
    await catalog.refresh();
    const db = await ClassDatabase.openDeferred(options.data);
    let opened: Classes | ClassDatabase = db;
    let stopOutages: Stop | undefined;
    try {
        const secret = await db.write(() => {
            // the last course is the instructor's own, if they gave one
            ensureClass(db, catalog.lessons.findLast(({ id }) => !isExamLesson(id))?.course ?? "Class");
            if (options.title !== undefined) setTitle(db, options.title);
            const unlisted = options.roster === undefined ? [] : replaceRoster(db, options.roster, now());
            if (unlisted.length > 0)
                tell(`These students have joined, but match no single entry of the roster: ${unlisted.join("; ")}.`);
            return addInstructorSecret(db, options.revokeLinks ?? false);
        });
        const host = options.server.host ?? "0.0.0.0";
        let url = undefined as string | undefined;
        const addresses = () =>
            named.length > 0 || url === undefined ? [...named] : studentAddresses(url, host, options.server.tls?.cert);
        const classes = new Classes(db, {
            catalog,
            service,
            verifier,
            sourceOf: options.sourceOf,
            countsUnverified,
            backups,
            addresses,
            now,
            tell,
            log,
        });
        opened = classes;
        await classes.load();
        for (const room of classes.all()) {
            await loadCourses(room, tell);
            await loadOutline(room);
            // an earlier release stored nothing for those who had not joined, and knew fewer headings
            await room.db.write(() =>
                followRoster(room.db, { before: room.roster, roster: room.roster }, allStudents(room.db), now()),
            );
            if (countUndecided(room.db) > 0)
                tell(
                    "The roster's groups would make or change teams. Confirm them on the board, under People > Teams.",
                );
            if (room.catalog.changedTargets.length > 0)
                tell(
                    `The course has changed, and ${room.about().title} keeps its marks as they were. ` +
                        "Review the changes under Assignments on its board.",
                );
        }
        await classes.commitStart();
        stopOutages = classes.each(room => watchOutages({ db: room.db, now, tell }));
        const lti = new LtiService(classes, () => addresses()[0]!, tell);
        const live = new LiveEndpoint();
        const git = new GitEndpoint(classes, tell);
        const api = new ClassApi(classes, {
            addresses: named,
            bodySeconds: options.bodySeconds,
            tell,
            log,
            lti,
            live,
            git,
        });
        const served: ServerOptions = {
            ...withClassCourses(options.server, classes),
            host,
            routes: {
                ...options.server.routes,
                [`/${CLASS_PATH}`]: (request, response) => api.handle(request, response),
                [`/${LTI_PATH}`]: (request, response) => lti.handle(request, response),
            },
            config: { ...options.server.config, class: true },
        };
        const ownerOf = async (token: string): Promise<string | undefined> =>
            ownerOfToken(classes.byToken(token)?.db ?? db, token);
        const withSandboxes =
            service?.serve(served, {
                kind: "class",
                ownerOf,
                addresses: named,
                git: { site: "http://localhost/", send: request => git.serve(request) },
            }) ?? served;
        const withRelay = options.relay?.serve(withSandboxes, { ownerOf, addresses: named }) ?? withSandboxes;
        const server = await startServer({ ...withRelay, upgrade: live.before(withRelay.upgrade) });
        url = server.url;
        classes.start();
        lti.start();
        log("started", { url, version: options.server.version, classes: classes.all().length });
        const { about, joinCode, roster } = classes.main.settings();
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
            classes,
            async close() {
                stopOutages?.();
                live.close();
                options.relay?.close();
                await classes.stop();
                await lti.close();
                api.close();
                await service?.close();
                await server.close();
                await classes.close();
                log("stopped");
            },
        };
    } catch (thrown) {
        stopOutages?.();
        await opened.close();
        throw thrown;
    }
}
