/** The class in the student's page: who is signed in, and how their lessons are connected to the server. */
import * as v from "valibot";
import type { OwnWork } from "../../../classroom/api/projects";
import type { ClassGit } from "../../../sandbox/internet/class-git";
import { delay } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import type { Stop } from "../../../shared/async/lifetime";
import { profile, profileStorage } from "../../../shared/browser/profile";
import { Store } from "../../../shared/state/store";
import { ClassClient, fetchAbout } from "../../../classroom/api/client";
import { formatCode, normalizeCode, randomToken } from "../../../classroom/api/codes";
import type { About, RosterChoice } from "../../../classroom/api/model";
import { routes } from "../../../classroom/api/routes";
import type { Lesson } from "../../../course/format/lesson";
import type { Transcript } from "../../../course/runner/transcript";
import { KeptValues } from "../../../shared/storage/saved-values";
import type { ProgressStore } from "../../../shared/storage/stores";
import { msg } from "../../../shared/i18n/message";
import type { CheckReport, Classroom, ClassState, GuestWork, JoinAs } from "../../ui/class/classroom";
import { setStudentSeed, studentSeed } from "../lesson/student";
import * as accounts from "./accounts";
import { releaseToken, sendDeparted } from "./departed";
import { hasWork } from "./guest-work";
import { Member } from "./member";
import type { OpenWork } from "../../../classroom/api/sync/local-work";
import type { SyncParts } from "../../../classroom/api/sync/sync";

export interface PageClassroomParts extends Omit<SyncParts, "client"> {
    /** The site's URL. */
    site: string;
    /** Stores what has been typed. Rejects if some of it would be lost. */
    save(): Promise<void>;
    /** Loads the page anew; `toStart`: at the list of courses. */
    reload(toStart: boolean): void;
    staffTyping: Transcript["staffTyping"];
}

/** Milliseconds that signing out waits for the last changes to be sent. What is left is sent by the next page. */
const FLUSH_WAIT = 5_000;

/** False if the browser refuses, in which case a reload would change nothing. */
function storeSeed(id: string, seed: string): boolean {
    const values = () => new KeptValues(() => profileStorage(id));
    setStudentSeed(values(), seed);
    return studentSeed(values()) === seed;
}

export class PageClassroom extends Store<ClassState> implements Classroom {
    readonly #open = new Map<string, OpenWork>();
    readonly #following = new Map<string, Stop>();
    /** By lesson. The engine's current step moves on as soon as one passes, but the student does not. */
    readonly #unfolded = new Map<string, string>();
    /** Profiles of departed students whose work this page has begun to send. */
    readonly #sending = new Set<string>();
    #account: accounts.SignedIn | undefined;
    #member: Member | undefined;
    #shown: string | undefined;

    constructor(private readonly parts: PageClassroomParts) {
        super({ about: undefined, member: undefined });
    }

    /** For the lists of lessons: it adds the progress made on other computers. */
    readonly progress: ProgressStore = {
        load: async lesson =>
            (this.#open.has(lesson) ? undefined : await this.#member?.progressWithRemote(lesson)) ??
            this.parts.stores.progress.load(lesson),
        save: progress => this.parts.stores.progress.save(progress),
        clear: lesson => this.parts.stores.progress.clear(lesson),
        setAside: lesson => this.parts.stores.progress.setAside(lesson),
    };

    /** The signed-in student's. */
    get token(): string | undefined {
        return this.#account?.token;
    }

    get git(): ClassGit | undefined {
        const { token } = this;
        return token === undefined ? undefined : { site: this.parts.site, token, send: request => fetch(request) };
    }

    async ownWork(lesson: string): Promise<OwnWork> {
        return this.#signedIn().client.call("own-work", { lesson });
    }

    async submit(lesson: string, commit: string, cost: number): Promise<void> {
        await this.#signedIn().client.call("submit", { lesson, commit, cost });
    }

    async spendLateDays(lesson: string, days: number): Promise<void> {
        await this.#signedIn().client.call("spend-late-days", { lesson, days });
    }

    async requestRegrade(lesson: string, step: string, request: string): Promise<void> {
        await this.#signedIn().client.call("request-regrade", { lesson, step, request });
    }

    async confirmTeammate(lesson: string, teammate: number): Promise<void> {
        await this.#signedIn().client.call("confirm-teammate", { lesson, teammate });
    }

    async gitPassword(): Promise<string> {
        return (await this.#signedIn().client.call("git-password", {})).password;
    }

    /** Call it at the start, and when another tab may have signed in or out. False if the page must be loaded anew. */
    followAccounts(): boolean {
        const { current, departed, profile: wanted } = accounts.readAccounts();
        // The values in a lesson come from the seed, so the student has the same one on every computer.
        const hasOtherSeed =
            current && current.session.seed !== this.parts.seed && storeSeed(wanted, current.session.seed);
        if (wanted !== profile() || hasOtherSeed) {
            this.#member?.stop();
            return false;
        }
        const isNew = current?.token !== this.#account?.token;
        this.#account = current;
        if (isNew) this.#connect(current);
        for (const account of departed.filter(one => !this.#sending.has(one.profile))) {
            this.#sending.add(account.profile);
            sendDeparted(account, this.#client(account.classId, account.token)).catch((thrown: unknown) =>
                console.warn("The work of a student who signed out was not sent.", thrown),
            );
        }
        this.#publish();
        return true;
    }

    /** To be awaited before a lesson's progress and files are read. Never rejects. */
    async beforeOpen(lesson: Pick<Lesson, "id" | "start">): Promise<void> {
        this.release(lesson.id);
        await this.#member?.sync.beforeOpen(lesson);
    }

    follow(opened: OpenWork & { transcript: Pick<Transcript, "staffTyping"> }): void {
        opened.transcript.staffTyping = this.parts.staffTyping;
        const { id } = opened.engine.state.lesson;
        this.#open.set(id, opened);
        if (this.#member) this.#following.set(id, this.#member.sync.follow(opened));
        opened.engine.subscribe(() => this.show(this.#shown));
    }

    /** Another tab holds the lesson now. */
    release(lesson: string): void {
        this.#following.get(lesson)?.();
        this.#open.delete(lesson);
    }

    /** undefined: one of the pages outside the lessons. */
    show(lesson: string | undefined): void {
        this.#shown = lesson;
        const state = lesson === undefined ? undefined : this.#open.get(lesson)?.engine.state;
        if (!state) return this.#member?.presence.at(undefined);
        const step = this.#unfolded.get(state.lesson.id) ?? state.current;
        this.#member?.presence.at({ lesson: state.lesson.id, step, isPassed: state.steps[step]?.kind === "passed" });
    }

    showStep(lesson: string, step: string): void {
        this.#unfolded.set(lesson, step);
        this.show(this.#shown);
    }

    async loadAbout(): Promise<About> {
        const about = await fetchAbout(this.parts.site, undefined, fetch, this.#account?.classId);
        this.set({ ...this.state, about });
        return about;
    }

    async hasGuestWork(): Promise<boolean> {
        return !this.#account && hasWork(this.parts.stores, this.#open);
    }

    async roster(joinCode: string): Promise<RosterChoice[]> {
        const { id } = await this.loadAbout();
        return (await this.#client(id).call("roster", { joinCode })).entries;
    }

    async join(joinCode: string, as: JoinAs, work: GuestWork, isNamesake: boolean): Promise<void> {
        const { id } = await this.loadAbout();
        await this.parts.save();
        const takeGuest = !this.#account && (work === "mine" || !(await this.hasGuestWork()));
        const token = accounts.joinToken(JSON.stringify([id, as]));
        const seed = takeGuest ? this.parts.seed : undefined;
        const { view, personalCode } = await this.#client(id).call("join", {
            joinCode,
            token,
            seed,
            as,
            uniqueName: !isNamesake,
        });
        this.#signIn({
            view,
            token,
            takeGuest,
            session: { name: view.name, seed: view.seed, personalCode, codeSaved: false },
        });
    }

    async resume(typed: string, work: GuestWork): Promise<void> {
        const { id } = await this.loadAbout();
        await this.parts.save();
        const token = randomToken();
        const { view } = await this.#client(id).call("resume", { personalCode: typed, token });
        const session = {
            name: view.name,
            seed: view.seed,
            personalCode: formatCode(normalizeCode(typed)),
            codeSaved: true,
        };
        this.#signIn({ view, token, session, takeGuest: !this.#account && work === "mine" });
    }

    confirmCode(): void {
        accounts.updateSession({ codeSaved: true });
        this.followAccounts();
    }

    async signOut(): Promise<void> {
        const [account, member] = [this.#account, this.#member];
        if (!account || !member) return;
        await this.parts.save();
        await Promise.race([member.sync.sendAll(), delay(FLUSH_WAIT)]);
        const { unsent, refusal, unmerged } = member.sync.state;
        accounts.signOut();
        member.stop();
        if (!unsent && !refusal && !unmerged) await releaseToken(account, this.#client(account.classId, account.token));
        this.parts.reload(true);
    }

    async hand(message: string | null): Promise<void> {
        await this.#signedIn().presence.hand(message);
    }

    async report({ result, ...rest }: CheckReport): Promise<void> {
        const report = v.parse(routes.report.request, { ...rest, id: randomToken(), results: [result] });
        await this.#signedIn().sync.report(report);
    }

    #signIn(signIn: accounts.SignIn): void {
        storeSeed(accounts.signIn(signIn), signIn.view.seed);
        if (!this.followAccounts()) this.parts.reload(false);
    }

    #connect(account: accounts.SignedIn | undefined): void {
        this.#member?.stop();
        for (const stop of this.#following.values()) stop();
        this.#member = account && new Member({ ...this.parts, client: this.#client(account.classId, account.token) });
        const member = this.#member;
        if (!member) return;
        member.subscribe(() => this.#publish());
        for (const [id, opened] of this.#open) this.#following.set(id, member.sync.follow(opened));
        if (this.#open.size > 0) member.sync.refresh();
        this.show(this.#shown);
    }

    #signedIn(): Member {
        if (this.#member) return this.#member;
        throw new DrydockError("class.signed-out", msg("You are not signed in."), msg("Join the class first."));
    }

    #client(classId: string, credential?: string): ClassClient {
        return new ClassClient({ site: this.parts.site, classId, credential });
    }

    #publish(): void {
        const [session, state] = [this.#account?.session, this.#member?.state];
        const member = session && state && { ...session, ...state, name: state.view?.name ?? session.name };
        const about = (state?.status.kind !== "ended" && state?.view?.about) || this.state.about;
        this.set({ about, member });
    }
}
