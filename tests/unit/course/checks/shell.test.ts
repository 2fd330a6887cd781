import { describe, expect, test } from "vitest";
import { countEntries, simpleCommands } from "../../../../src/course/checks/shell/script";
import { check, type World } from "./fakes";

const ID = "4f2a9c1d7e55aa";
const world: World = {
    containers: [
        { name: "clock", id: ID },
        { name: "other", id: "77aa00" },
        { name: "bakery-api-1", id: "b1", labels: { "com.docker.compose.service": "api" } },
    ],
    images: [{ id: "sha256:abc123def456", tags: ["order:latest", "order:2"] }],
};

const statusOf = async (spec: object, ...commands: NonNullable<World["commands"]>) => {
    const result = await check("command", spec, { ...world, commands });
    return result.status === "fail" ? result.code : result.status;
};

describe("the same command in another spelling", () => {
    test.each([
        [
            "docker exec etcd-1 etcdctl get ending --consistency=s",
            "docker exec -it etcd-1 etcdctl get --consistency s ending",
        ],
        ["docker exec * labctl load ...", "docker exec -it north labctl load --seconds 5"],
        ["docker exec r redis-cli set key23 ...", "docker exec r redis-cli SET key23 x"],
        ["docker push me/a:1.0", "sudo -E docker image push docker.io/me/a:1.0"],
        ["docker run tickets child", "docker build -t tickets . && docker run --rm tickets:latest child"],
        ["docker logs clock", "docker logs clock 2>&1 | tail -3"],
        ["docker logs clock", "docker logs 4f2"],
        ["docker logs clock", "docker logs $(docker ps -qf name=clock)"],
        ["docker logs clock", "docker ps -q | xargs -n 1 docker logs"],
        ["docker logs clock", "bash -c 'docker logs clock'"],
        ["docker logs clock", 'for c in other clock; do docker logs "$c"; done'],
        ["docker rm clock", "docker rm other clock"],
        ["docker run order", "docker run --rm abc123"],
        ["docker compose logs api", "docker compose -f compose.yaml logs api"],
        ["docker compose logs api", "docker compose logs"],
        ["docker compose logs api", "docker logs bakery-api-1"],
        ["docker kill bakery-api-1", "docker compose kill api"],
        ["docker exec bakery-api-1 cat /a", "docker compose exec -T api sh -c 'cd / && cat /a'"],
        ["docker compose up -d master", "docker compose up master -d"],
        ["docker compose up --scale seed-3=*", "docker-compose up -d --scale=seed-3=2"],
        ["docker run --cpus 0.25 -m 512m", "docker run --cpus=.25 --memory 0.5G busybox"],
        ["docker -H unix:///tmp/a.sock ps", "docker --host=unix:///tmp/a.sock container ls"],
        ["docker exec till wget -q -O - http://kitchen:8000/a", "docker exec till wget -qO- kitchen:8000/a"],
        ["curl localhost:8000", "wget -T 2 -qO- http://127.0.0.1:8000/"],
        ["pip install flask", "python3 -m pip install flask"],
        ["python3 app.py", "/usr/bin/python ./app.py"],
        ["sh order.sh", "./order.sh"],
        ["python app.py", "python3.13 app.py"],
        ["echo hi > a.txt", "echo 'hi' >./a.txt 2>&1"],
        ["docker exec clock env", "sudo docker exec -it clock env | sort"],
    ])("%s: %s", async (ran, typed) => expect(await statusOf({ ran }, [typed, 0])).toBe("pass"));

    test("variables and aliases hold for later lines", async () => {
        const ran = { ran: "docker logs clock" };
        expect(await statusOf(ran, ["export c=clock; alias d=docker", 0], ["d logs $c", 0])).toBe("pass");
        expect(await statusOf(ran, ["c=other", 0], ["docker logs $c", 0])).toBe("command.almost");
    });

    test("what is typed at the prompt of a container's shell", async () => {
        const ran = { ran: "docker exec clock cat /etc/hostname" };
        expect(await statusOf(ran, ["docker exec -it clock sh", 0, "/ # cat /etc/hostname\n4f2a\n/ # exit"])).toBe(
            "pass",
        );
        expect(await statusOf(ran, ["docker exec -it clock sh", 0, "/ # ls\n/ # exit"])).toBe("command.almost");
    });

    test("a regular expression of an older lesson sees each command", async () => {
        const old = { matches: "^docker exec \\w+ labctl load" };
        expect(await statusOf(old, ["cd /tmp && sudo docker exec -it north labctl load", 0])).toBe("pass");
        expect(await statusOf(old, ["echo docker exec north labctl load", 0])).toBe("command.never-ran");
    });
});

describe("another command", () => {
    test.each([
        ["docker logs clock", "docker logs other"],
        ["docker logs clock", "docker logs 77a"],
        ["docker logs clock", "f() { docker logs clock; }"],
        ["docker logs clock", "echo 'docker logs clock' # docker logs clock"],
        ["docker push order", "docker push order:2"],
        ["docker run order", "docker run order echo fake"],
        ["docker compose up -d master", "docker compose up -d"],
        ["docker compose -f etcd.yaml up", "docker compose up"],
        ["docker run --cpus 0.25", "docker run --cpus 2.5 busybox"],
        ["docker exec e etcdctl get a --consistency=s", "docker exec e etcdctl get a --consistency=l"],
        ["curl localhost:8000", "curl localhost:8001"],
        ["echo hi > a.txt", "echo hi"],
        ["echo hi > a.txt", "echo hi > b.txt"],
        ["env", "A=1"],
        ["docker exec clock env", "docker exec clock time"],
    ])("%s: %s", async (ran, typed) => expect(await statusOf({ ran }, [typed, 0])).toMatch(/^command\./));

    test("a flag that must be left out", async () => {
        const spec = { ran: "docker compose up", without: ["--scale", "--detach"] };
        expect(await statusOf(spec, ["docker compose up --scale=web=3", 0])).toBe("command.almost");
        expect(await statusOf(spec, ["docker compose up -d", 0])).toBe("command.almost");
        expect(await statusOf(spec, ["docker compose up --build", 0])).toBe("pass");
    });
});

test.each([
    ["docker push a | tail -1", 0, "denied: requested access to the resource is denied", "command.failed"],
    ["docker push a || true", 0, "denied: requested access to the resource is denied", "command.failed"],
    ["docker push a && echo done", 1, "", "command.failed"],
    ["docker push a; false", 1, "1.0: digest: sha256:1", "pass"],
    ["docker push a && docker pull b", 1, "denied: requested access to the resource is denied", "command.failed"],
    ["false && docker push a && docker ps", 1, "", "command.failed"],
    ["until docker push a; do sleep 1; done", 0, "denied: not yet\n1.0: digest", "pass"],
])("the status of a command in %s", async (typed, code, printed, expected) =>
    expect(await statusOf({ ran: "docker push a" }, [typed, code, printed])).toBe(expected),
);

test("a command that must fail needs a sign of its failure", async () => {
    const spec = { ran: "docker rmi a", code: 1 };
    expect(await statusOf(spec, ["docker rmi a; echo $?", 0, "Untagged: a\n0"])).toBe("command.wrong-code");
    expect(await statusOf(spec, ["docker rmi a 2>&1 | tail", 0, "Error response from daemon: conflict"])).toBe("pass");
});

test("a redirection in a Compose command is part of it", async () => {
    const files = { "compose.yaml": "services:\n  web:\n    image: busybox\n    command: echo hi\n" };
    const result = await check("compose", { file: { services: { web: { command: "echo hi > a" } } } }, { files });
    expect(result).toMatchObject({ code: "compose.wrong-value" });
});

test("output counts however it came about, unless the line makes it up", async () => {
    const spec = { prints: "api ... gave up" };
    expect(await statusOf(spec, ["docker logs b1 | grep 'api: gave up'", 0, "api:   gave up"])).toBe("pass");
    expect(await statusOf(spec, ["echo api gave up", 0, "api gave up"])).toBe("command.never-ran");
    expect(await statusOf(spec, ["docker logs b1", 0, "api\ngave up"])).toBe("command.never-ran");
    const following = await check("command", spec, { running: [["docker logs -f b1", "api: gave up"]] });
    expect(following.status).toBe("pass");
});

test("each round of a loop counts", async () => {
    expect(await statusOf({ ran: "curl a", count: 3 }, ["for i in $(seq 3); do curl a; done", 0])).toBe("pass");
    expect(await statusOf({ ran: "curl a", count: 3 }, ["for i in 1 2; do curl a; done", 0])).toBe("command.too-few");
});

test("no line makes the reader run long or throw", () => {
    const loops = `${"for i in {1..20}; do ".repeat(12)}a=$a$a$i${"; done".repeat(12)}`;
    for (const line of [loops, "$(".repeat(9_000), "( ".repeat(9_000), "a;".repeat(50_000)])
        expect(simpleCommands(line, new Map()).length).toBeLessThanOrEqual(200);
});

test("entries at the prompt", () => {
    expect(countEntries("a; b\n# note\n\nc |\n  d\ncat <<E\nx\nE\n")).toBe(3);
});
