/** The interface of a check kind. Each kind has a folder in kinds/, and is registered once in registry.ts. */
import type { GenericSchema } from "valibot";
import type { Agent, GuestFiles } from "../../machine/agent/agent";
import type { Translatable } from "../../shared/i18n/message";
import type { MissedImage } from "../../shared/domain/missing-image";
import type { Docker, DockerEvent } from "../../machine/docker/docker";

/** A command that ended in one of the student's terminals. */
export interface CommandRecord {
    /** As typed. */ command: string;
    code: number;
    /** Milliseconds since 1970. */ at: number;
    terminal: number;
    /** The end of what it printed, as plain text; left out if nobody listened. */
    printed?: string;
}

/** A command that goes on in one of the student's terminals. */
export interface RunningCommand {
    command: string;
    terminal: number;
    /** When it began, in milliseconds since 1970. */ since: number;
    /** The end of what it has printed so far, as plain text. */
    printed: string;
}

export interface ReportedTest {
    name: string;
    /** Its file, class or group, from the outermost. */
    groups: string[];
    outcome: "passed" | "failed" | "skipped";
    message: string;
    details: string;
}

/** Of the one run of a project's test suite. */
export interface SuiteReport {
    tests: ReportedTest[];
    /** If some tests did not run: what the suite said. */
    incomplete?: string | undefined;
    /** Why they did not, if that need not be the submission's fault. */
    obstacle?: Translatable | undefined;
}

/** What a check looks at. A program that it runs or a request that it sends may change the guest; see `CheckKind.acts`. */
export interface CheckContext {
    docker: Docker;
    /** Files below the workspace, paths relative to it. */
    workspace: Pick<GuestFiles, "read" | "stat" | "list">;
    exec: Agent["exec"];
    http: Agent["http"];
    /** Since the lesson began, oldest first. */
    commands: readonly CommandRecord[];
    running: readonly RunningCommand[];
    /** Since the lesson began, oldest first; `time` by the clock of the commands. */
    events: readonly DockerEvent[];
    /**
     * When the student could begin with the step, in milliseconds since 1970; 0: with the lesson. What somebody has to do
     * in a step counts only from then on.
     */
    began: number;
    /** Images that a command asked for and that are not in the sandbox, oldest first. */
    missedImages: readonly MissedImage[];
    /** The student's answers to a lesson's questions, by question id. */
    answers: ReadonlyMap<string, string>;
    suiteReport?: SuiteReport | undefined;
    /** Asks once for all checks of an attempt, so that they share one `docker ps`. */
    memo<T>(key: string, ask: () => Promise<T>): Promise<T>;
    signal: AbortSignal;
}

export interface Place {
    path: string;
    line: number;
}

/** The words of a result as messages with their values, from which a student reads them in their own language. */
export interface ResultTexts {
    message: Translatable;
    expected?: Translatable;
    found?: Translatable;
}

/** Its strings are English, for staff and programs. What 1.1.0 stored has no `texts`. */
export type CheckResult = EnglishResult & { texts?: ResultTexts };

type EnglishResult =
    | { status: "pass"; /** what was found, one sentence */ message: string }
    | {
          status: "fail";
          /** Such as "container.exited"; a lesson's `why` may replace `message` for it. */
          code: string;
          /** What is wrong, and what to do or look at. */
          message: string;
          expected: string;
          found: string;
          /** Something to read beside it: the last log lines, the body received. */
          excerpt?: string;
          /** The line to look at, from 1, in a file of the workspace. */
          at?: Place;
      }
    /** The check could not run: the engine does not answer, or the lesson is wrong. */
    | { status: "error"; code: string; message: string }
    /** Not run: it may change the guest, and the student has not pressed Check. */
    | { status: "waiting"; message: string };

/** The result of one expectation of a step. */
export interface ExpectationResult {
    kind: string;
    /** What was wanted, in English. */
    describes: string;
    /** The same, for the student. */
    description?: Translatable;
    /** The object that it is about: "file app.py". Of one object a student reads one verdict. */
    about?: string | undefined;
    result: CheckResult;
    /** How long the check took. */
    milliseconds?: number;
}

export interface CheckKind<Spec = unknown> {
    name: string;
    /** One sentence for the reference page. */
    summary: string;
    schema: GenericSchema<unknown, Spec>;
    /** Failure codes with their meanings; the documentation and the keys of `why` come from here. */
    failures: Record<string, string>;
    /** What this check looks for, in the student's words: "the image docker-flask:1.0". */
    describe(spec: Spec): Translatable;
    /** The object that a check looks at, the same for all checks that look at it: "file app.py". */
    about?(spec: Spec): string;
    /**
     * Only for kinds whose checks may change something in the guest; all others only read. Such a check runs only when
     * the student asks.
     */
    acts?: {
        /** One sentence for the reference page: which checks these are, and what an author can say about it. */
        when: string;
        with(spec: Spec): boolean;
        /** Tells the student why it waits for them to press Check. */
        waiting(spec: Spec): Translatable;
    };
    /** Milliseconds after which a check with these fields is given up; `CHECK_LIMIT` if left out. */
    limit?(spec: Spec): number;
    run(spec: Spec, context: CheckContext): Promise<CheckResult>;
}
