/** `try-check [lesson#step]`: one check in the machine of the running preview, with what it saw. */
import { text } from "node:stream/consumers";
import { parseArgs } from "node:util";
import { findRunning, noPreview } from "../../authoring/preview/running";
import { typedChecks } from "../../authoring/preview/typed-check";
import type { TryAnswer, TryRequest } from "../../authoring/preview/author-link";
import { triedText } from "../../authoring/preview/tried-text";
import { usage } from "../../shared/node/usage";
import type { Command } from "../command";

export const tryCheck: Command = {
    name: "try-check",
    summary: "run a check in a preview's VM, and show its requests and responses",
    help: `npm run drydock -- try-check [--check N] [--all] [--json] [step | lesson#step | -]

Runs the checks of a step in the VM of the running \`preview\` and prints the requests and responses of each, then the
results. Without a name it takes the step that the page is at. Nothing is recorded, so trying costs no attempt.

  --check N   only the step's check number N, from 1
  -           read the check from standard input, as it would stand below "expect" in checks.yaml
  --all       show responses in full, not only ten lines of each
  --json      print {tried: [{result, seen: [{asked, answer}]}]}

  echo 'http: { port: 8000, status: 200 }' | npm run drydock -- try-check -

Exits with status 0 if all pass, and with 1 if one does not.`,

    async run(argv) {
        const { values, positionals } = parseArgs({
            args: argv,
            allowPositionals: true,
            options: {
                check: { type: "string" },
                all: { type: "boolean", default: false },
                json: { type: "boolean", default: false },
            },
        });
        const [name, ...others] = positionals;
        if (others.length > 0) throw usage("try-check", "name one step");
        const check = values.check === undefined ? undefined : Number(values.check);
        if (check !== undefined && !(Number.isInteger(check) && check >= 1))
            throw usage("try-check", "--check takes the number of a check, from 1");
        const answer = await ask(
            name === "-"
                ? { expect: typedChecks(await text(process.stdin)) }
                : { ...placeOf(name), ...(check !== undefined && { check }) },
        );
        if (values.json) console.log(JSON.stringify(answer, null, 2));
        else console.log("problem" in answer ? answer.problem : triedText(answer.tried, values.all));
        return "tried" in answer && answer.tried.every(({ result }) => result.result.status === "pass") ? 0 : 1;
    },
};

/** "build", "images/flask#build", "images/flask" */
function placeOf(name: string | undefined): Pick<TryRequest, "lesson" | "step"> {
    if (name === undefined) return {};
    const [lesson, step] = name.includes("#") ? name.split("#") : name.includes("/") ? [name] : [undefined, name];
    return { ...(lesson && { lesson }), ...(step && { step }) };
}

async function ask(request: Omit<TryRequest, "id">): Promise<TryAnswer> {
    const { url, token } = findRunning();
    let response: Response;
    try {
        response = await fetch(`${url}author/try`, {
            method: "POST",
            headers: { "Content-Type": "application/json", Authorization: `Bearer ${token}` },
            body: JSON.stringify(request),
        });
    } catch (thrown) {
        throw noPreview(thrown); // it ended without taking its note away
    }
    if (!response.ok) throw noPreview(new Error(`status ${response.status}`));
    return (await response.json()) as TryAnswer;
}
