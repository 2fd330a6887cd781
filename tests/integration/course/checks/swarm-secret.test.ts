/** A check of the course that otherwise runs only on a swarm, in the emulator. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { root } from "../../../../src/shared/node/project";

const checks = readFileSync(join(root, "lessons/05-orchestration/03-swarm-stacks/checks.yaml"), "utf8");
const { secret } = parse(checks) as { secret: { expect: { script?: { name: string; run: string } }[] } };
const { run } = secret.expect.find(({ script }) => script?.name.startsWith("no key"))!.script!;

/** `exec` is the search for the old key in the task's secrets. */
function statusWith(variables: string, secretHasLeaked = false): number | null {
    const docker = `docker() { case $1 in service) echo '${variables}' ;; ps) echo task ;; exec) ${secretHasLeaked} ;; esac; }`;
    return spawnSync("sh", ["-c", `${docker}\n${run}`]).status;
}

test.each([
    ["[PAYMENT_KEY_FILE=/run/secrets/payment_key]", 0],
    ["[]", 0],
    ["[PAYMENT_KEY=abc]", 1],
    ["[MODE=test PAYMENT_KEY=abc]", 1],
])("with the variables %s, the check for a leaked key exits with %i", (variables, status) => {
    expect(statusWith(variables)).toBe(status);
});

test("a secret that holds the leaked key is refused", () => {
    expect(statusWith("[]", true)).toBe(1);
});
