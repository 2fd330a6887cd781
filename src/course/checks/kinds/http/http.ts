/** The check kind `http`: what a port of the machine answers, as the preview sees it. Waits for an app that is still starting. */
import { delay, limited } from "../../../../shared/async/abort";
import { encodeText } from "../../../../shared/bytes/bytes";
import { DrydockError, isAbort, textOf } from "../../../../shared/errors";
import { RawRequest } from "../../../../shared/http";
import { authored, list, msg, sentences, type Translatable } from "../../../../shared/i18n/message";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { fail, httpFailures } from "./failures";
import { connectionProblem, statusProblem } from "./problem";
import { REPLY_LIMIT, waitingCheckLimit } from "../../limits";
import { schema, type Answer, type HttpSpec, type NoAnswer } from "./spec";
import { firstLines, pass } from "../../outcome";
import { toPattern } from "../../patterns/patterns";

export const http: CheckKind<HttpSpec> = {
    name: "http",
    summary: "The response of a web app on a host port: status, text, headers.",
    schema,
    failures: httpFailures,
    describe,
    acts: {
        when: "With a method other than GET and HEAD it runs only when the student presses Check, because it may change what the app stores. Set `reads: true` if it changes nothing, or `reads: false` if even a GET does, such as with a visit counter.",
        with: spec => !(spec.reads ?? readingMethods.includes(spec.method)),
        waiting: ({ method }) =>
            msg("Press Check to test this: it sends a {method} request, so it does not run automatically.", { method }),
    },
    about: spec => `port ${spec.port}${spec.path}`,
    limit: spec => waitingCheckLimit(spec.wait),
    run,
};

function describe({ method, port, path, contains }: HttpSpec): Translatable {
    const request = `${method === "GET" ? "" : `${method} `}http://localhost:${port}${path}`;
    if (!contains) return msg("the response of {request}", { request });
    return msg("the response of {request} with {texts}", { request, texts: list(contains.map(text => `"${text}"`)) });
}

const readingMethods: readonly HttpSpec["method"][] = ["GET", "HEAD"];

/** Milliseconds between two attempts. Each takes processor time from the app that is starting, so they become rarer. */
const firstPause = 300;
const longestPause = 2_000;

const bodyLimit = 1 << 20;

async function run(spec: HttpSpec, context: CheckContext): Promise<CheckResult> {
    const began = Date.now();
    for (let pause = firstPause; ; pause = Math.min(pause * 1.5, longestPause)) {
        const answer = await ask(spec, context);
        if (!("problem" in answer)) return judge(spec, answer, context);
        const problem = await connectionProblem(spec, answer, context, Date.now() - began);
        if (problem) return problem;
        await delay(pause, context.signal);
    }
}

export async function ask(spec: HttpSpec, context: CheckContext): Promise<Answer | NoAnswer> {
    const reply = async (signal: AbortSignal): Promise<Answer> => {
        const request = new RawRequest(
            `http://localhost:${spec.port}${spec.path}`,
            {
                method: spec.method,
                body: spec.body === undefined ? null : encodeText(spec.body),
                signal,
                redirect: "manual",
            },
            Object.entries(spec.headers ?? {}),
        );
        const response = await context.http({ network: "tcp", host: "127.0.0.1", port: spec.port }, request);
        return { status: response.status, headers: response.headers, body: await beginning(response) };
    };
    const late = () => new DrydockError("http.timeout", msg("No reply."), msg("Try again."));
    try {
        return await limited(reply, { milliseconds: REPLY_LIMIT, late, signal: context.signal });
    } catch (thrown) {
        context.signal.throwIfAborted();
        const code = thrown instanceof DrydockError ? thrown.code : "";
        if (code === "http.timeout" || isAbort(thrown))
            return { problem: "silent", words: msg("no response within {seconds} s", { seconds: REPLY_LIMIT / 1000 }) };
        if (code === "agent.gone" || code === "agent.silent" || code.startsWith("vm.")) throw thrown; // the machine is gone, not the app
        return { problem: code === "agent.refused" ? "refused" : "broken", words: textOf(thrown) };
    }
}

/** As much of the body as a check needs, without waiting for the rest. */
async function beginning(response: Response): Promise<string> {
    const reader = response.body?.getReader();
    const decoder = new TextDecoder();
    let text = "";
    for (let size = 0; reader && size < bodyLimit;) {
        const { done, value } = await reader.read();
        if (done) return text;
        size += value.byteLength;
        text += decoder.decode(value, { stream: true });
    }
    await reader?.cancel();
    return text;
}

async function judge(spec: HttpSpec, answer: Answer, context: CheckContext): Promise<CheckResult> {
    if (answer.status !== spec.status) return statusProblem(spec, answer, context);
    const address = `http://localhost:${spec.port}${spec.path}`;
    const excerpt = firstLines(answer.body);
    const described = spec.wanted === undefined ? undefined : authored(spec.wanted);
    const missing = spec.contains?.find(wanted => !answer.body.includes(wanted));
    if (missing !== undefined) {
        const alike = simple(answer.body).includes(simple(missing));
        return fail("http.wrong-text", {
            message: alike
                ? msg(
                      '{address} responds with nearly the right text: case, spaces or punctuation differ from "{text}". Fix it, build again, and run a new container.',
                      { address, text: missing },
                  )
                : msg(
                      '{address} responds, but without the text "{text}". Its response is below. If you have changed the app since, build again, remove the old container, and run a new one.',
                      { address, text: missing },
                  ),
            expected: missing,
            found: answer.body.trim() === "" ? msg("an empty page") : answer.body.trim().split("\n")[0]!.slice(0, 200),
            excerpt,
        });
    }
    if (spec.matches !== undefined && !(await toPattern(spec.matches)).test(answer.body))
        return fail("http.wrong-text", {
            message: described
                ? msg("{address} responds, but this step asks for {wanted}. Its response is below.", {
                      address,
                      wanted: described,
                  })
                : msg(
                      "{address} responds, but not with what this step asks for. Its response is below: compare it with the step's instructions.",
                      { address },
                  ),
            expected: described ?? msg("the response that the step describes"),
            found: answer.body.trim().split("\n")[0]!.slice(0, 200) || msg("an empty page"),
            excerpt,
        });
    for (const [name, wanted] of Object.entries(spec.header ?? {})) {
        const found = answer.headers.get(name);
        const expected = described ?? msg("another value of {header}", { header: name });
        if (found === null || !(await toPattern(wanted)).test(found))
            return fail("http.wrong-header", {
                message: sentences(
                    found === null
                        ? msg("{address} responds with no header {header}, but this step asks for {expected}.", {
                              address,
                              header: name,
                              expected,
                          })
                        : msg(
                              "{address} responds with the header `{header}: {value}`, but this step asks for {expected}.",
                              { address, header: name, value: found, expected },
                          ),
                    msg("`curl -i {address}` shows the headers.", { address }),
                ),
                expected,
                found: found ?? msg("no such header"),
            });
    }
    return pass(msg("{address} gives the expected response.", { address }));
}

const simple = (text: string) =>
    text
        .toLowerCase()
        .replace(/[^\p{L}\p{N}]+/gu, " ")
        .trim();
