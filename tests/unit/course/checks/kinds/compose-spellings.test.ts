import * as v from "valibot";
import { expect, test } from "vitest";
import { compose } from "../../../../../src/course/checks/kinds/compose/compose";
import { runChecks } from "../../../../../src/course/checks/runner/run";
import { check, sourcesOf, type World } from "../fakes";

const web = (service: object) => ({ services: { web: service } });

/** Without `resolved`, a call of Compose is an error. */
const project = (service: object, resolved?: object, files: Record<string, string> = {}): World => ({
    files: { "compose.yaml": JSON.stringify(web(service)), ...files },
    exec: () => {
        if (!resolved) throw new Error("Compose was asked");
        const filled = { command: null, networks: { default: null }, ...resolved };
        return { stdout: JSON.stringify({ name: "workspace", ...web(filled) }) };
    },
});
const look = (asked: object, world: World) => check("compose", { file: web(asked) }, world);

const image = { image: "${IMAGE}" };
const override = { "compose.override.yaml": JSON.stringify(web({ image: "redis", restart: "always" })) };

test.each<[object, World, string]>([
    [{ volumes: ["data:/data"] }, project({ volumes: ["data:/data/"] }), "pass"],
    [{ volumes: ["./proxy:/p"] }, project({ volumes: ["/workspace/proxy/:/p"] }), "pass"],
    [{ volumes: ["./proxy:/p"] }, project({ volumes: ["/proxy:/p"] }), "compose.missing-item"],
    [{ volumes: ["./proxy:/p"] }, project({ volumes: ["proxy:/p"] }), "compose.missing-item"],
    [{ build: "." }, project({ build: "/workspace" }), "pass"],
    [{ mem_limit: "64m", cpus: 0.5 }, project({ mem_limit: "64MB", cpus: ".50" }), "pass"],
    [{ mem_limit: "64m" }, project({ mem_limit: "64k" }), "compose.wrong-value"],
    [{ command: "echo $$A" }, project({ command: "echo $$A" }), "pass"],
    [{ image: "nginx" }, project(image, { image: "nginx" }), "pass"],
    [{ image: "nginx" }, project(image, { image: "redis" }), "compose.wrong-value"],
    [image, project(image, { image: "redis" }), "pass"],
    [{ networks: false, command: false }, project(image, { image: "redis" }), "pass"],
    [{ networks: true }, project(image, { image: "redis" }), "compose.missing-key"],
    [{ image: "nginx" }, project({ image: "nginx" }, { image: "redis" }, override), "compose.wrong-value"],
    [{ restart: false }, project({}, { restart: "always" }, override), "compose.unwanted-key"],
    [{ extends: true, image: "nginx" }, project({ extends: "base" }, { image: "nginx" }), "pass"],
    [{ extends: false }, project({ extends: "base" }, {}), "compose.unwanted-key"],
    [{ ports: false }, project({ extends: "base" }, { ports: [{ target: 80 }] }), "compose.unwanted-key"],
    [{ env_file: "a.env", environment: false }, project({ env_file: "./a.env" }, { environment: { A: "1" } }), "pass"],
])("case %#: %j", async (asked, world, outcome) => {
    const result = await look(asked, world);
    expect("code" in result ? result.code : result.status).toBe(outcome);
});

test.each<[object, object, string]>([
    [{ scale: 3 }, {}, "Add `scale: 3`."],
    [{ scale: 3 }, { deploy: { resources: {} } }, "Add `scale: 3`."],
    [{ scale: 3 }, { scale: 2 }, "has `scale: 2` (line 1), but this step asks for `scale: 3`"],
    [{ deploy: { replicas: 3 } }, {}, "Add `deploy: { replicas: 3 }`."],
    [{ volumes: ["./page:/p"] }, {}, "Add `volumes: [./page:/p]`."],
])("the advice for %j in %j", async (asked, written, advice) => {
    expect((await look(asked, project(written))).message).toContain(advice);
});

test("a project that Compose rejects is compared as written, with Compose's message", async () => {
    const world = { ...project(image), exec: () => ({ code: 15, stderr: "IMAGE is missing a value" }) };
    expect(await look({ image: true }, world)).toMatchObject({ status: "pass" });
    expect(await look({ image: "nginx" }, world)).toMatchObject({ excerpt: "IMAGE is missing a value" });
});

test("Compose is asked again only after a file has changed", async () => {
    const world = project(image, { image: "nginx" });
    let calls = 0;
    const sources = sourcesOf({ ...world, exec: argv => (calls++, world.exec!(argv)) });
    const run = () => runChecks([{ kind: "compose", spec: v.parse(compose.schema, { file: web({}) }) }], sources);
    await run();
    await run();
    expect(calls).toBe(1);
    world.files![".env"] = "IMAGE=redis";
    await run();
    expect(calls).toBe(2);
});
