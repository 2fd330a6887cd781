import { describe, expect, test } from "vitest";
import { concatBytes, encodeText } from "../../../../src/shared/bytes/bytes";
import { commandOf, toEngineCall } from "../../../../src/sandbox/inspector/call-record";
import { curlOf, plainBody } from "../../../../src/sandbox/inspector/curl";
import { maskJson } from "../../../../src/sandbox/inspector/secrets";
import { message, record } from "./records";

const call = (changes: Parameters<typeof record>[0]) => toEngineCall(record(changes), 1, 1);

describe("a command", () => {
    test.each([
        [["docker", "run", "--rm", "busybox", "echo", "it's fine"], `docker run --rm busybox echo 'it'\\''s fine'`],
        [["/usr/libexec/docker/cli-plugins/docker-buildx", "buildx", "build", "."], "docker buildx build ."],
        [["/usr/bin/docker-buildx", "build", "."], "docker buildx build ."],
        [
            ["docker", "run", "-e", "MYSQL_PASSWORD=hunter2", "-e", "TZ=UTC", "mysql"],
            "docker run -e MYSQL_PASSWORD=••• -e TZ=UTC mysql",
        ],
        [["docker", "login", "-u", "me", "-p", "hunter2"], "docker login -u me -p •••"],
        [["docker", "run", "-p", "80:80", "nginx"], "docker run -p 80:80 nginx"],
        [["docker", "login", "--password=hunter2"], "docker login --password=•••"],
    ])("%j is shown as typed, without secrets", (argv, expected) => {
        expect(commandOf(argv)).toBe(expected);
    });
});

describe("secrets", () => {
    test("in headers, paths and bodies are masked", () => {
        const found = call({
            path: `/v1.45/build?buildargs=${encodeURIComponent('{"NPM_TOKEN":"abc","PORT":"80"}')}&t=web`,
            request: message('{"username":"me","password":"hunter2","Env":["API_KEY=abc","PATH=/bin"]}', [
                ["X-Registry-Auth", "eyJ1c2VyIjoi"],
                ["Content-Type", "application/json"],
            ]),
            answer: message(
                '{"IdentityToken":"","Env":["DB_PASSWORD=a\\"b","GPG_KEY=7169"],"JoinTokens":{"Worker":"SWMTKN-1-abc-def"}}',
            ),
        });
        expect(decodeURIComponent(found.path)).toBe('/v1.45/build?buildargs={"NPM_TOKEN":"•••","PORT":"80"}&t=web');
        expect(found.request.headers).toEqual([
            ["X-Registry-Auth", "•••"],
            ["Content-Type", "application/json"],
        ]);
        expect(found.request.text).toBe('{"username":"me","password":"•••","Env":["API_KEY=•••","PATH=/bin"]}');
        expect(found.answer.text).toBe(
            '{"IdentityToken":"","Env":["DB_PASSWORD=•••","GPG_KEY=7169"],"JoinTokens":{"Worker":"SWMTKN-•••"}}',
        );
    });

    test("are masked in what was cut off, too", () => {
        for (const cut of ['{"password":"hunt', '{"password":"hunt\\', '{"Env":["TOKEN=hunt'])
            expect(maskJson(cut)).not.toContain("hunt");
    });
});

describe("a body", () => {
    test("is text, text that was cut off, something else, or missing", () => {
        const long = { ...message('{"a":"ä'), bytes: 90_000 };
        expect(call({ answer: message("") }).answer.kind).toBe("none");
        expect(call({ answer: message("[]") }).answer.kind).toBe("text");
        expect(call({ answer: long }).answer).toMatchObject({ kind: "cut", text: '{"a":"ä', bytes: 90_000 });
        expect(call({ answer: { ...long, body: long.body.slice(0, -1) } }).answer.kind).toBe("cut");
        expect(call({ answer: message("Dockerfile\0\0\0\0") }).answer).toMatchObject({ kind: "binary", text: "" });
    });

    test("with the pieces of a container's output is shown as that output", () => {
        const piece = (text: string) =>
            concatBytes([new Uint8Array([1, 0, 0, 0, 0, 0, 0, text.length]), encodeText(text)]);
        const body = concatBytes([piece("Hello\n"), piece("world\n")]);
        const headers: [string, string][] = [["Content-Type", "application/vnd.docker.multiplexed-stream"]];
        const whole = { headers, body, bytes: body.byteLength };
        expect(call({ answer: whole, raw: true, status: 101 }).answer.text).toBe("Hello\nworld\n");
        expect(call({ answer: { ...whole, body: body.slice(0, -3) } }).answer).toMatchObject({
            text: "Hello\nwor",
            kind: "cut",
        });
    });
});

describe("curl", () => {
    test("sends the same request", () => {
        const create = call({
            method: "POST",
            path: "/v1.45/containers/create?name=web",
            request: message(
                '{"Image":"nginx","Tty":false,"Env":null,"ExposedPorts":{"80/tcp":{}},"HostConfig":{"Memory":0}}',
                [
                    ["Content-Type", "application/json"],
                    ["User-Agent", "Docker-Client/26.1.5 (linux)"],
                ],
            ),
        });
        expect(curlOf(create)).toBe(
            `curl --unix-socket /var/run/docker.sock -H 'Content-Type: application/json' -d '{"Image":"nginx","ExposedPorts":{"80/tcp":{}}}' 'http://localhost/v1.45/containers/create?name=web'`,
        );
    });

    test.each([
        [
            "GET",
            "/v1.45/containers/json",
            "curl --unix-socket /var/run/docker.sock http://localhost/v1.45/containers/json",
        ],
        ["HEAD", "/_ping", "curl --unix-socket /var/run/docker.sock --head http://localhost/_ping"],
        [
            "POST",
            "/v1.45/containers/web/start",
            "curl --unix-socket /var/run/docker.sock -X POST http://localhost/v1.45/containers/web/start",
        ],
        [
            "GET",
            "/v1.45/containers/web/logs?stdout=1",
            "curl -N --output - --unix-socket /var/run/docker.sock 'http://localhost/v1.45/containers/web/logs?stdout=1'",
        ],
    ])("%s %s", (method, path, expected) => {
        expect(curlOf(call({ method, path }))).toBe(expected);
    });

    test("leaves out a header whose value is secret", () => {
        const request = message("", [["X-Registry-Auth", "eyJ1c2VyIjoi"]]);
        expect(curlOf(call({ method: "POST", path: "/v1.45/images/create?fromImage=web", request }))).not.toContain(
            "-H",
        );
    });

    test("does not pretend to send an archive or to speak gRPC", () => {
        expect(curlOf(call({ method: "POST", path: "/v1.45/build", request: message("a\0b") }))).toBeUndefined();
        expect(curlOf(call({ method: "POST", path: "/v1.45/session", raw: true }))).toBeUndefined();
    });

    test("leaves text that is no JSON alone", () => {
        expect(plainBody("plain")).toBe("plain");
        expect(plainBody('{"a":0}')).toBe("{}");
    });

    test.each([
        ['{"Labels":{"keep":"","a.b":"1"},"Driver":""}', '{"Labels":{"keep":"","a.b":"1"}}'],
        ['{"Mode":{"Replicated":{"Replicas":0}}}', '{"Mode":{"Replicated":{"Replicas":0}}}'],
        ['{"Init":false,"StopTimeout":0,"Tty":false}', '{"Init":false,"StopTimeout":0}'],
    ])("keeps the empty settings in %s that mean something else than none", (text, expected) => {
        expect(plainBody(text)).toBe(expected);
    });
});
