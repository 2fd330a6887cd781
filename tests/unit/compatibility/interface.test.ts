import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { beforeAll, describe, expect, test } from "vitest";
import { root } from "../../../src/shared/node/project";
import { fixture, releasesWith } from "./releases";

type Facts = Record<string, string[]>;

let today: Facts;
beforeAll(async () => {
    const script = join(import.meta.dirname, "write/interface.mjs");
    const { stdout } = await promisify(execFile)(process.execPath, ["--import", "tsx", script, root], { cwd: root });
    today = JSON.parse(stdout) as Facts;
}, 180_000);

describe.each(releasesWith("interface.json"))("what was written against %s keeps working", release => {
    const then = JSON.parse(readFileSync(fixture(release, "interface.json"), "utf8")) as Facts;

    test.each(Object.entries(then))("%s", (subject, facts) => {
        expect(facts).not.toEqual([]);
        // a required field may become optional
        const lost = facts.filter(fact => !today[subject]?.some(one => one === fact || one === `${fact}?`));
        expect(lost).toEqual([]);
    });
});
