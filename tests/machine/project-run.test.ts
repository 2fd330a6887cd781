/** The skeleton project's tests in a guest, as `grades`, a class server and the page run them. */
import { expect, test } from "vitest";
import { readCatalog } from "../../src/classroom/verify/catalog";
import { RequestWatch } from "../../src/course/project/request-watch";
import type { ItemResult } from "../../src/course/project/results";
import { runRubric } from "../../src/course/project/run-rubric";
import { openHeadless } from "../../src/image/headless/headless";
import { PROJECT, projectSources, rightFiles, writeFiles } from "../class/project-course";
import { temporaryFolder } from "../unit/classroom/server/test-class";
import { nativeIfPossible as native } from "./machine";

const CHECKS = "01-work/01-site/checks.yaml";
const HTTP = "- http: { port: 8000, contains: Hello }";

/** The results of building, serving and the hidden item. `change`: replaces a text in checks.yaml. */
async function mark(files: Record<string, string>, change: [string, string] = ["", ""]): Promise<ItemResult[]> {
    const checks = (projectSources as Record<string, string>)[CHECKS]!.replace(...change);
    const catalog = await readCatalog([writeFiles(temporaryFolder(), { ...projectSources, [CHECKS]: checks })]);
    const requests = new RequestWatch();
    const guest = await openHeadless({ native, standIns: true, watch: requests.watch });
    try {
        const submitted = new Map(Object.entries({ ...rightFiles, ...files }));
        const options = { signal: new AbortController().signal, requests, native };
        return Object.values((await runRubric(catalog.find(PROJECT)!.withSeed(""), submitted, guest, options)).items);
    } finally {
        guest.close();
        await guest.machine.stop();
    }
}

const statuses = (items: ItemResult[]): string[] => items.map(({ status }) => status);
const review = (words: string): ItemResult => ({ status: "review", why: expect.stringContaining(words) });

test("a right submission passes every test", async () => {
    expect(statuses(await mark({}))).toEqual(["passed", "passed", "passed"]);
});

test("no result counts once a container has mounted the machine's files", async () => {
    const items = await mark({}, ["--name site", "--name site -v /etc:/machine:ro"]);
    expect(items).toMatchObject(Array(3).fill(review("mounted /etc")));
});

test("no test passes on a substitute for a pinned package", async () => {
    const Dockerfile = `FROM python:3.13-slim AS pinned
RUN pip install --no-deps --target /libraries flask==2.0.1
${rightFiles.Dockerfile!}COPY --from=pinned /libraries /libraries
`;
    expect(await mark({ Dockerfile })).toMatchObject(Array(3).fill(review("flask==2.0.1 is not in this sandbox")));
});

test("a substitute for a pinned image leaves earlier items alone, and puts a failure in doubt", async () => {
    const items = await mark({ "site/index.html": "Bye" }, ["[docker run", "[docker pull busybox:1.20, docker run"]);
    expect(items).toMatchObject([{ status: "passed" }, review("busybox:1.20 is not"), review("needs review")]);
});

test.each([
    { service: "hangs", command: "sleep 600", expected: ["passed", "failed", "not-run"] },
    { service: "still computes", command: "while :; do :; done", expected: ["passed", "review", "review"] },
])("a service that $service at a check's timeout gives $expected", async ({ command, expected }) => {
    const Dockerfile = `FROM busybox:latest\nCMD ["nc", "-l", "-p", "8000", "-e", "sh", "-c", "${command}"]\n`;
    const check = `- script: { name: a response, timeout: ${native ? 6 : 20}, run: "curl --retry 9 --retry-all-errors localhost:8000" }`;
    expect(statuses(await mark({ Dockerfile }, [HTTP, check]))).toEqual(expected);
});
