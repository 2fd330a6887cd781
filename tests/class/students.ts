/** A class's students and instructor without a browser, for the tests and the benchmark. */
import { ClassClient } from "../../src/classroom/api/client";
import { randomToken } from "../../src/classroom/api/codes";
import { applyMessage, type Board, type FeedMessage } from "../../src/classroom/api/feed";
import type { StudentView } from "../../src/classroom/api/model";
import type { TranscriptEntry } from "../../src/course/runner/transcript";
import type { StoredProgress } from "../../src/shared/storage/stores";

export interface ClassAccess {
    url: string;
    id: string;
    joinCode: string;
    secret: string;
}

export interface Joined {
    client: ClassClient;
    token: string;
    view: StudentView;
    personalCode: string;
}

export const clientOf = ({ url, id }: ClassAccess, credential?: string): ClassClient =>
    new ClassClient({ site: url, classId: id, credential });

export async function join(access: ClassAccess, as: string | { entry: string }, seed?: string): Promise<Joined> {
    const token = randomToken();
    const request = { joinCode: access.joinCode, token, seed, as: typeof as === "string" ? { name: as } : as };
    return { ...(await clientOf(access).call("join", request)), token, client: clientOf(access, token) };
}

/** The same student on another computer. */
export async function resume(access: ClassAccess, personalCode: string): Promise<Joined> {
    const token = randomToken();
    const { view } = await clientOf(access).call("resume", { personalCode, token });
    return { view, personalCode, token, client: clientOf(access, token) };
}

/** `passed`: when each step passed. */
export const progressIn = (
    lesson: string,
    passed: Record<string, number>,
    more: Partial<StoredProgress> = {},
): StoredProgress => ({
    format: 1,
    lesson,
    version: 1,
    passed: Object.fromEntries(Object.entries(passed).map(([step, at]) => [step, { at, attempts: 1 }])),
    hintsShown: {},
    solutionShown: {},
    answers: {},
    ...more,
});

export const typed = (command: string, at: number): TranscriptEntry => ({
    kind: "command",
    at,
    terminal: 1,
    command,
    code: 0,
});

export const failedCheck = (step: string, at: number, code = "container.missing"): TranscriptEntry => ({
    kind: "check",
    at,
    step,
    passed: false,
    results: [
        { kind: "image", describes: "the image exists", result: { status: "pass", message: "It exists." } },
        {
            kind: "container",
            describes: "the container runs",
            result: { status: "fail", code, message: `Failed at ${at}.`, expected: "web", found: "nothing" },
        },
    ],
});

export const base64 = (content: string | Uint8Array): string => Buffer.from(content).toString("base64");

export interface Watched {
    readonly board: Board;
    /** Resolves with why the feed ended. */
    ended: Promise<unknown>;
    stop(): void;
}

/** Resolves when the snapshot has arrived. */
export function watchBoard(access: ClassAccess, onMessage?: (message: FeedMessage) => void): Promise<Watched> {
    const controller = new AbortController();
    return new Promise((resolve, reject) => {
        let board: Board;
        const follow = (messages: FeedMessage[]) => {
            for (const message of messages) {
                board = applyMessage(board, message);
                onMessage?.(message);
            }
            resolve({
                get board() {
                    return board;
                },
                ended,
                stop: () => controller.abort(),
            });
        };
        const ended = clientOf(access, access.secret)
            .follow(follow, controller.signal)
            .catch((thrown: unknown) => (reject(thrown), thrown));
    });
}
