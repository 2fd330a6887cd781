/** Scratch runs and resolved Compose files against the real engine and the real Compose. */
import * as v from "valibot";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import type { CheckResult } from "../../src/course/checks/check";
import { checkKinds } from "../../src/course/checks/registry";
import { runChecks } from "../../src/course/checks/runner/run";
import type { DockerEvent } from "../../src/machine/docker/docker";
import { nativeIfPossible, startMachine, type StartedMachine } from "./machine";

let machine: StartedMachine;
const events: DockerEvent[] = [];

beforeAll(async () => {
    machine = await startMachine({ native: nativeIfPossible });
    await machine.engineReady();
});
afterAll(async () => machine?.stop());
beforeEach(async () => void (await sh("docker rm -fv $(docker ps -aq); find /workspace -mindepth 1 -delete")));

async function sh(line: string): Promise<string> {
    const { code, stdout, stderr } = await machine.agent.exec(["sh", "-c", line], { cwd: "/workspace" });
    expect(code, stderr).toBe(0);
    return stdout;
}

async function write(files: Record<string, string>): Promise<void> {
    for (const [path, stdin] of Object.entries(files))
        await machine.agent.exec(["tee", path], { cwd: "/workspace", stdin });
}

async function check(kind: string, fields: unknown, signal?: AbortSignal): Promise<CheckResult> {
    const { agent, docker } = machine;
    const sources = {
        docker,
        workspace: {
            read: (path: string) => agent.files.read(`/workspace/${path}`),
            stat: (path: string) => agent.files.stat(`/workspace/${path}`),
            list: (path: string) => agent.files.list(`/workspace/${path}`, { recursive: true }),
        },
        exec: agent.exec.bind(agent),
        http: agent.http.bind(agent),
        commands: [],
        running: [],
        began: 0,
        events,
        missedImages: [],
        answers: new Map<string, string>(),
    };
    const spec = v.parse(checkKinds.get(kind)!.schema, fields);
    return (await runChecks([{ kind, spec }], sources, { signal }))[0]!.result;
}

const script = (scratch: string, run: string, more: object = {}, signal?: AbortSignal) =>
    check("script", { name: "it", scratch, run: `set -e\n${run}`, timeout: 200, ...more }, signal);

const everything = () =>
    sh(`docker ps -a --format '{{.ID}} {{.Names}} {{.State}}' | sort
        docker images --format '{{.ID}} {{.Repository}}:{{.Tag}}' | sort
        docker volume ls -q | sort; docker network ls -q | sort
        find /workspace -type f -exec md5sum {} + | sort; ls /var/tmp
        grep -lsa 'SCRATCH=drydoc[k]' /proc/[0-9]*/environ; true`);

const Dockerfile = "FROM busybox\nCOPY note /note\nVOLUME /anonymous\n";

test("a run on the files leaves nothing, reports no events, and spares an untagged image of the same build", async () => {
    await write({ Dockerfile, note: "mine" });
    await sh("ln -s /workspace/note link && docker build -q .");
    const before = await everything();
    const stop = machine.docker.events(event => events.push(event));
    const result = await script(
        "files",
        `docker build -q -t "$SCRATCH" .
        echo changed > link; grep -q changed note
        docker tag busybox "$SCRATCH-base"
        docker network create "$SCRATCH-net"
        docker run -d --network "$SCRATCH-net" -v "$SCRATCH-data:/data" busybox sleep 600
        docker run --name "$SCRATCH-one" "$SCRATCH" grep -q mine /note
        docker rm "$SCRATCH-one"
        setsid sleep 600 >/dev/null 2>&1 &`,
    );
    expect(result).toMatchObject({ status: "pass" });
    expect(await everything()).toBe(before);
    await sh("docker tag busybox last");
    await expect.poll(() => events.at(-1)?.attributes["name"]).toBe("last:latest");
    stop();
    const named = events.filter(one => !(one.type === "volume" && /^[0-9a-f]{64}$/.test(one.id)));
    expect(named.map(one => `${one.type} ${one.action}`)).toEqual(["image tag"]);
    for (const action of ["create", "destroy"])
        expect(await check("event", { type: "volume", action })).toMatchObject({ code: "event.never" });
});

test("a project runs cold beside the student's and changes nothing of it", async () => {
    await write({
        Dockerfile,
        note: "older", // not the build whose image another test needs untagged
        ".env": "WORD=hello\n",
        "compose.yaml": `name: shop
services:
  web:
    build: .
    image: shop-app:1
    container_name: front
    init: true
    command: [sleep, "600"]
    ports: ["8000:80"]
    environment: { WORD: "\${WORD}", PRICE: "$$5 $$WORD" }
    volumes: ["data:/data", "kept:/kept", "/workspace:/absolute", ".:/relative"]
  worker: { image: "shop-app:1", init: true, command: [sleep, "600"], depends_on: [web] }
  tool: { image: busybox, profiles: [tools] }
networks: { default: { name: shop-net } }
volumes: { data: { name: shop-data }, kept: { external: true } }
`,
    });
    await sh("docker volume create kept && docker compose build && docker compose up -d");
    await sh("docker exec front touch /data/old /kept/old && echo newer > note");
    const before = await everything();
    const result = await script(
        "compose",
        `docker compose up -d >/dev/null 2>&1 || docker compose up -d
        test "$(docker compose ps --services | wc -l)" = 2
        docker compose exec -T web sh -ec 'test ! -e /data/old; test ! -e /kept/old
            touch /data/new /kept/new /absolute/a /relative/b
            test "$WORD $PRICE" = "hello \\$5 \\$WORD"'
        test -e a; test -e b
        docker compose exec -T worker sh -ec 'grep -q newer /note; ping -c 1 front'
        docker compose run --rm -T tool true
        docker compose down`,
    );
    expect(result).toMatchObject({ status: "pass" });
    expect(await everything()).toBe(before);
    expect(await sh("docker exec front ls /data /kept")).not.toContain("new");
});

test("a project that does not resolve fails with Compose's message", async () => {
    await write({ "compose.yaml": "services:\n  web: { image: busybox, port: 80 }\n" });
    expect(await script("compose", "true")).toMatchObject({
        code: "script.bad-compose-file",
        excerpt: expect.stringMatching(/ \/workspace\/compose.yaml.* 'port' /),
    });
});

test("a timeout and an abort clean up too, and the next run waits for that", async () => {
    const before = await everything();
    const hang = 'docker run --name "$SCRATCH" busybox sleep 600';
    expect(await script("files", hang, { timeout: 3 })).toMatchObject({ code: "script.timeout" });
    expect(await everything()).toBe(before);
    const leaving = new AbortController();
    const aborted = script("files", hang, {}, leaving.signal);
    await expect.poll(() => sh("docker ps -q"), { timeout: 60_000 }).not.toBe("");
    leaving.abort(new Error("gone"));
    await expect(aborted).rejects.toThrow("gone");
    expect(await script("files", 'docker run --name "$SCRATCH" busybox true')).toMatchObject({ status: "pass" });
    expect(await everything()).toBe(before);
});

test("`compose.file` sees variables, .env, an override file, extends and include", async () => {
    await write({
        ".env": "MEMORY=64M\nCOMPOSE_PROJECT_NAME=bakery\n",
        "base.yaml": "services: { base: { image: busybox, restart: always, build: . } }\n",
        "more.yaml": "services: { store: { image: busybox, profiles: [later] } }\n",
        "compose.override.yaml": "services: { web: { user: app, expose: !reset [] } }\n",
        "compose.yaml": `include: [more.yaml]
services:
  web:
    extends: { file: base.yaml, service: base }
    user: root
    expose: [80]
    scale: \${COPIES:-3}
    mem_limit: \${MEMORY}
    ports: ["\${PORT:-8000}:80"]
    volumes: ["data:/data/", "\${PWD}/proxy:/proxy:ro"]
volumes: { data: , unused: }
`,
    });
    const says = (web: object, more: object = {}) => check("compose", { file: { services: { web }, ...more } });
    const right = {
        build: ".",
        restart: "always",
        user: "app",
        scale: 3,
        mem_limit: "64m",
        ports: ["8000:80", "${PORT:-8000}:80"],
        volumes: ["data:/data", "./proxy:/proxy:ro"],
        extends: true,
        expose: false,
        networks: false,
    };
    expect(await says(right, { name: "bakery", volumes: { data: { name: false }, unused: true } })).toMatchObject({
        status: "pass",
    });
    expect(await check("compose", { file: { services: { store: { image: "busybox" } } } })).toMatchObject({
        status: "pass",
    });
    for (const wrong of [{ user: "root" }, { restart: false }, { ports: ["9000:80"] }, { expose: [80] }])
        expect(await says(wrong), JSON.stringify(wrong)).toMatchObject({ status: "fail" });
    await sh("echo PORT=9000 >> .env");
    expect(await says({ ports: ["9000:80"] })).toMatchObject({ status: "pass" });
    await sh("sed -i s/9000/9001/ .env");
    expect(await says({ ports: ["9001:80"] })).toMatchObject({ status: "pass" });
});
