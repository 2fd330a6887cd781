import { expect, test } from "vitest";
import { observe, propose } from "../../../../src/course/proposals/propose";
import { isVolatile, stablePhrases } from "../../../../src/course/proposals/volatile";
import { port, sourcesOf, type World } from "../checks/fakes";

const { signal } = new AbortController();

const proposals = async (before: World, after: World) =>
    propose(await observe(sourcesOf(before), "kubernetes" in before, signal), sourcesOf(after), signal);

const ticked = async (before: World, after: World) =>
    (await proposals(before, after)).filter(({ isTicked }) => isTicked).map(({ check }) => check);

const web = { name: "web", image: "nginx", ports: [port(8000, 80)] };

test("nothing is proposed if nothing has changed", async () => {
    const world = { containers: [web], files: { a: "text" }, http: () => new Response("Welcome") };
    expect(await proposals(world, world)).toEqual([]);
});

test("a container is checked without its generated name, port and volume", async () => {
    const mounts = [{ kind: "volume", name: "ab".repeat(32), source: "", destination: "/data", readOnly: false }];
    const containers = [{ name: "quirky_bohr", image: "redis", ports: [port(32768, 6379)], mounts, env: { A: "1" } }];
    expect(
        (await proposals({}, { containers, commands: [["docker logs quirky_bohr", 0]] })).map(one => one.check),
    ).toEqual([
        { container: { image: "redis", state: "running", env: { A: "1" } } },
        { command: { ran: "docker logs *" } },
    ]);
});

test("a name that only looks generated is kept, and the sentence has each condition", async () => {
    const containers = [{ name: "my_db", image: "redis", restartPolicy: "always" }];
    const [first] = await proposals({}, { containers, commands: [["docker run -d --name my_db redis", 0]] });
    expect(first!.sentence).toBe("Expect a running container named my_db from redis (restart: always).");
});

test("a page is checked by its new words, without its counter and host name", async () => {
    let visits = 0;
    const page = (text: string) => new Response(`<h1>The harbour's long heading</h1><p>${text}</p>`);
    const before = { containers: [web], http: () => page("Closed") };
    const after = { containers: [web], http: () => page(`Visitor number ${++visits} on 4f2a91c07be3`) };
    expect(await ticked(before, after)).toEqual([{ http: { port: 8000, contains: "Visitor number", reads: false } }]);
});

test("a file is ticked only if nothing else has changed", async () => {
    const files = { Dockerfile: "FROM busybox\nCOPY . /app\n" };
    const instruction = [{ name: "FROM", arguments: "busybox" }, { name: "COPY" }];
    expect(await ticked({}, { files })).toEqual([{ file: { path: "Dockerfile", instruction } }]);
    expect(await ticked({}, { files, images: [{ tags: ["app:1"] }] })).toEqual([{ image: { ref: "app:1" } }]);
});

test("a container that has run is checked by its exit, so that --rm makes no difference", async () => {
    const attributes = { image: "busybox", exitCode: "0" };
    const after: World = {
        containers: [{ name: "quirky_bohr", image: "busybox", state: "exited" }],
        events: [{ type: "container", action: "die", attributes: { ...attributes, name: "quirky_bohr" } }],
    };
    expect(await ticked({}, after)).toEqual([
        { event: { type: "container", action: "die", attributes: { image: "busybox", exitCode: 0 } } },
    ]);
});

test("a scaled service is checked by its replicas", async () => {
    const labels = Object.fromEntries(
        Object.entries({
            project: "workspace",
            service: "api",
            oneoff: "False",
            "project.working_dir": "/workspace",
        }).map(([name, value]) => [`com.docker.compose.${name}`, value]),
    );
    const containers = [1, 2].map(number => ({ name: `workspace-api-${number}`, labels }));
    expect(await ticked({ containers: containers.slice(1) }, { containers })).toEqual([
        { compose: { services: { api: { replicas: 2 } } } },
    ]);
});

test("a Secret is checked without its value, and a controller's objects not at all", async () => {
    const secret = { metadata: { name: "key", uid: "1" }, data: { token: "c2VjcmV0" } };
    const owned = { metadata: { name: "made", uid: "2", ownerReferences: [{}] } };
    const cluster = (items: object[]): World => ({
        kubernetes: ({ pathname }) =>
            Response.json(
                pathname.includes("/secrets/") ? secret : { items: pathname.endsWith("/secrets") ? items : [] },
            ),
    });
    expect(await ticked(cluster([]), cluster([secret, owned]))).toEqual([
        { kubernetes: { kind: "Secret", name: "key", fields: { "data.token": true }, within: 120 } },
    ]);
});

test("ids, times and assigned addresses are told from what an author chose", () => {
    const generated = ["4f2a91c07be3", "2026-01-02", "172.18.0.3", "web-5d8f7c9b44-x2k9q"];
    const chosen = ["python:3.13-slim", "0.0.0.0", "my-httpd", "shop-web-1"];
    expect([...generated, ...chosen].filter(isVolatile)).toEqual(generated);
    expect(stablePhrases('{"greeting":"Good morning","at":"Tuesday, 5 May"}')).toEqual(["Good morning", "greeting"]);
});

test("a short table is checked by its command, since every form of that prints the heading", async () => {
    const printed = "CONTAINER ID   IMAGE     COMMAND   STATUS\n";
    const after = {
        ...sourcesOf({}),
        commands: [{ command: "docker ps -a", code: 0, at: Date.now(), terminal: 1, printed }],
    };
    const proposed = await propose(await observe(sourcesOf({}), false, signal), after, signal);
    expect(proposed).toMatchObject([{ check: { command: { ran: "docker ps -a" } }, isTicked: true }]);
});

test("a shell in a container may end with any exit status", async () => {
    const after: World = {
        containers: [{ name: "box", image: "busybox", state: "exited" }],
        commands: [["docker run -it --name box busybox sh", 0]],
    };
    expect((await proposals({}, after)).map(({ check }) => check)).toEqual([
        { container: { name: "box", image: "busybox", state: "exited" } },
        { command: { ran: "docker run -it --name box busybox sh", code: "any" } },
    ]);
});
