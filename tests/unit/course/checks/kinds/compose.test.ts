import { expect, test } from "vitest";
import * as v from "valibot";
import { inEnglish } from "../../../../../src/shared/i18n/translate";
import { checkKinds } from "../../../../../src/course/checks/registry";
import { changed, composeFailing, data, file, files, labels, redis, started, up, web } from "../cases/compose-cases";
import { check, port, type World } from "../fakes";

test.each<[name: string, fields: object, world: World]>([
    ["both services run", { services: { web: {}, redis: {} } }, up],
    [
        "everything at once",
        {
            project: "workspace",
            dir: ".",
            services: {
                web: {
                    state: "running",
                    replicas: 1,
                    image: "workspace-web:latest",
                    networks: ["front"],
                    publishes: { 8000: 5000 },
                    environment: { GREETING: "hello" },
                },
                redis: { health: "healthy", volumes: ["counter-vol"], restarts: true },
            },
            networks: ["front"],
            volumes: ["counter-vol"],
        },
        up,
    ],
    ["a volume with its folder", { services: { redis: { volumes: "counter-vol:/data" } } }, up],
    [
        "another project name in the same folder",
        { services: { web: {} } },
        started({ "com.docker.compose.project": "x" }),
    ],
    [
        "a folder of the workspace, and a fixed address",
        { services: { web: { volumes: ["./page:/www"], addresses: { front: "172.28.1.2" } } } },
        changed(web, {
            networks: { workspace_front: { address: "172.28.1.2", aliases: [] } },
            mounts: [
                { kind: "bind", name: undefined, source: "/workspace/page", destination: "/www", readOnly: false },
            ],
        }),
    ],
    ["no file any more, but it runs", { services: { web: {} } }, { ...up, files: {} }],
    [
        "two replicas, one port each",
        { services: { web: { replicas: 2, publishes: { 8000: 5000 } } } },
        {
            ...up,
            containers: [
                web,
                {
                    ...web,
                    name: "workspace-web-2",
                    labels: labels("web", { "com.docker.compose.container-number": "2" }),
                    ports: [port(8001, 5000)],
                },
            ],
        },
    ],
    ["scaled to none", { services: { web: { replicas: 0 } } }, { ...up, containers: [redis] }],
    ["a job that has ended", { services: { web: { exitCode: 0 } } }, changed(web, { state: "exited" })],
    [
        "a volume with a name of its own",
        { services: { redis: { volumes: ["d"] } }, volumes: ["d"] },
        {
            ...changed(redis, { mounts: [{ ...redis.mounts![0]!, name: "own" }] }),
            files: { "compose.yaml": "services: { redis: { volumes: ['d:/data'] } }\nvolumes: { d: { name: own } }\n" },
            volumes: [{ ...data, name: "own", labels: {} }],
        },
    ],
    ["down", { down: true }, { files, volumes: [data] }],
    ["down, with the volume kept", { down: true, volumes: ["counter-vol"] }, { files, volumes: [data] }],
    ["down without volumes", { down: true, volumes: [] }, { files }],
    [
        "a one-off container is none of the service's",
        { down: true },
        { files, containers: [{ ...web, labels: labels("web", { "com.docker.compose.oneoff": "True" }) }] },
    ],
    [
        "the file, in the other spellings",
        {
            file: {
                services: {
                    web: {
                        build: { context: "./" },
                        ports: [{ published: 8000, target: 5000 }],
                        depends_on: ["redis"],
                        networks: { front: null },
                        environment: { GREETING: "hello" },
                        image: false,
                    },
                    redis: {
                        image: "redis:latest",
                        command: ["redis-server", "--save", 60, "1"],
                        volumes: [{ type: "volume", source: "counter-vol", target: "/data" }],
                        healthcheck: { test: ["CMD", "redis-cli", "ping"], interval: "90s" },
                    },
                },
                networks: { front: true },
                volumes: { "counter-vol": true },
            },
        },
        up,
    ],
    ["presence", { file: { services: { redis: { healthcheck: true } } } }, up],
    [
        "scale is deploy.replicas",
        { file: { services: { w: { deploy: { replicas: 2 } } } } },
        file("services: { w: { scale: 2 } }"),
    ],
    [
        "a merged anchor",
        { file: { services: { b: { image: "a", restart: "always" } } } },
        file("x-base: &base { image: a }\nservices: { b: { <<: *base, restart: always } }"),
    ],
    [
        "another name of the file, in a folder",
        { dir: "app", file: { services: { a: true } } },
        { files: { "app/docker-compose.yml": "services: { a: { image: b } }" } },
    ],
])("passes: %s", async (_name, fields, world) => {
    expect(await check("compose", fields, world)).toMatchObject({ status: "pass" });
});

test.each(composeFailing)("%s %j", async (code, fields, world, said) => {
    const result = await check("compose", fields, world);
    expect(result).toMatchObject({ status: "fail", code });
    if (result.status !== "fail") return;
    expect(result.message).toContain(said);
    expect(result.message).toMatch(/^[A-Z`a-z].*[.?]$/s);
    expect(result.message).not.toMatch(/undefined|null|NaN|\[object| {2}/);
    expect(result.expected).not.toBe("");
    expect(result.found).not.toBe("");
});

test("what the health check printed is shown", async () => {
    const world = changed(redis, { health: "unhealthy", healthOutput: "Could not connect to Redis\n" });
    expect(await check("compose", { services: { redis: { health: "healthy" } } }, world)).toMatchObject({
        excerpt: "Could not connect to Redis",
    });
});

test("a lost connection is no mistake of the student's, and the error is quoted without the progress above it", async () => {
    const error = 'Error response from daemon: Get "https://registry-1.docker.io/v2/": net/http: TLS handshake timeout';
    const drawn = "[+] Running 0/2\n ⠹ anna Pulling   54.1s\n ⠹ ben Pulling   54.1s\n";
    const printed = `${drawn.repeat(5)}[+] Running 1/2\n ✘ anna Error  Get "https://regis...   54.2s\n${error}\n`;
    const result = await check(
        "compose",
        { services: { web: {} } },
        { files, commands: [["docker compose up -d", 1, printed]] },
    );
    expect(result).toMatchObject({ code: "compose.not-started", excerpt: error });
    expect((result as { message: string }).message).toContain("Your command is right: run it again.");
});

test("an engine that does not answer is an error, not a missing project", async () => {
    expect(await check("compose", { services: { web: {} } }, { ...up, engine: "down" })).toMatchObject({
        status: "error",
        code: "docker.unreachable",
    });
});

test.each<[fields: object]>([
    [{}],
    [{ dir: "." }],
    [{ dir: "../x", down: true }],
    [{ down: false }],
    [{ down: true, services: { web: {} } }],
    [{ services: { web: { staet: "running" } } }],
    [{ services: { web: { state: "up" } } }],
    [{ file: "services" }],
    [{ file: { service: {} } }],
])("refuses the fields %j", fields => {
    expect(v.safeParse(checkKinds.get("compose")!.schema, fields).success).toBe(false);
});

test.each<[fields: object, said: string]>([
    [
        { services: { web: {}, worker: { replicas: 2 } } },
        "the compose project with web running and 2 running containers of worker",
    ],
    [
        { project: "counter", down: true, volumes: ["v"] },
        "no containers of the compose project counter any more, but still its volumes v",
    ],
    [{ file: { services: { web: {} } } }, "a compose file with the service web as this step asks"],
])("describes %j", (fields, said) => {
    const kind = checkKinds.get("compose")!;
    expect(inEnglish(kind.describe(v.parse(kind.schema, fields)))).toBe(said);
});
