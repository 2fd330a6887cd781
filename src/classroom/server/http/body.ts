/** Reads a request's JSON body, within limits on its size and on the time that it takes. */
import type { IncomingMessage } from "node:http";
import * as v from "valibot";
import { msg, type Message, type Translatable } from "../../../shared/i18n/message";
import { refusal } from "../refusal";

/** The mistakes in a field that a student's forms let through. */
const STUDENTS_MISTAKES: readonly Message[] = [
    msg("The name must contain a letter or a digit."),
    msg("The text must not be empty."),
];

const mistake = (sentence: string): Translatable => STUDENTS_MISTAKES.find(({ id }) => id === sentence) ?? sentence;

const badRequest = (message: string) => refusal("class.bad-request", message, msg("Correct it, or reload the page."));

/** From the headers alone, so that nothing has to be read to refuse it. Throws "class.too-large" or "class.bad-request". */
export function bodySize({ headers }: IncomingMessage, limit: number): number {
    if (headers["content-type"]?.split(";")[0]!.trim().toLowerCase() !== "application/json")
        throw badRequest("The request's Content-Type must be application/json.");
    if (headers["content-length"] === undefined) throw badRequest("The request needs a Content-Length.");
    const size = Number(headers["content-length"]);
    if (size > limit)
        throw refusal(
            "class.too-large",
            msg("The request has {size} bytes; the limit is {limit}.", { size, limit }),
            msg("Send less at once."),
        );
    return size;
}

/** The caller limits the size. Rejects with "class.too-slow". */
export function receive(request: IncomingMessage, milliseconds: number): Promise<Buffer> {
    return new Promise((resolve, reject) => {
        const chunks: Buffer[] = [];
        const giveUp = () => {
            clearTimeout(timer);
            reject(
                refusal(
                    "class.too-slow",
                    msg("The request did not arrive in time."),
                    msg("Check the network connection."),
                ),
            );
        };
        const timer = setTimeout(giveUp, milliseconds);
        request.on("data", (chunk: Buffer) => chunks.push(chunk));
        request.once("error", giveUp);
        request.once("end", () => {
            clearTimeout(timer);
            resolve(Buffer.concat(chunks.splice(0)));
        });
    });
}

/** JSON reads 1e999 as Infinity and writes that as null, so no page could parse what the server has stored of it. */
const hasInfinity = (value: unknown): boolean =>
    typeof value === "object" && value !== null
        ? Object.values(value).some(hasInfinity)
        : value === Infinity || value === -Infinity;

/** After `bodySize`. Rejects with "class.too-slow" or "class.bad-request". */
export async function readBody<S extends v.GenericSchema>(
    request: IncomingMessage,
    schema: S,
    milliseconds: number,
): Promise<v.InferOutput<S>> {
    const text = (await receive(request, milliseconds)).toString();
    let value: unknown;
    try {
        value = JSON.parse(text);
    } catch {
        throw badRequest("The request is not JSON.");
    }
    const result = v.safeParse(schema, value, { abortEarly: true });
    if (result.success) {
        // of the output, whose depth the schema bounds
        if (hasInfinity(result.output)) throw badRequest("A number in the request is too large.");
        return result.output;
    }
    const [first]: [v.BaseIssue<unknown>, ...unknown[]] = result.issues;
    // of a union's alternatives, the one that is worded for people
    const issue = first.issues?.find(one => one.message.startsWith("must ")) ?? first;
    const field = (v.getDotPath(issue) ?? "request").slice(0, 100);
    const problem = issue.message.slice(0, 200);
    // the user typed this field, and a reload would lose it
    if (problem.startsWith("must "))
        throw refusal(
            "class.bad-request",
            mistake(`The ${field.split(".").at(-1)} ${problem}.`),
            msg("Correct it and try again."),
        );
    throw badRequest(`${field}: ${problem}`);
}
