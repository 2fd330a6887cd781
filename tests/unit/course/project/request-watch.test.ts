import { expect, test } from "vitest";
import { RequestWatch } from "../../../../src/course/project/request-watch";
import { installer } from "../../../../src/sandbox/internet/default-indexes/installers";
import type { Told } from "../../../../src/sandbox/internet/request-events";
import { inEnglish } from "../../../../src/shared/i18n/translate";

const image = (asked: string, answered: string): Told => ({ kind: "stand-in", standIn: { asked, answered } });

async function hear(requests: RequestWatch, told: Told): Promise<void> {
    await requests.watch(async (_, tell) => {
        tell!(told);
        return new Response();
    })(new Request("http://debian.lab/"));
}

function ofSubmission(images: string[] = []): RequestWatch {
    const requests = new RequestWatch();
    requests.beginSubmission(images);
    return requests;
}

test.each([
    ["python:3.12-slim", "python:3.13-slim", true],
    ["python:3.1-slim", "python:3.13-slim", true],
    ["python:3.13.1-slim", "python:3.13-slim", true],
    ["python:3.13-alpine", "python:3.13-alpine-like", true],
    ["node:20", "node:20-slim", true],
    ["redis:7", "redis", true],
    ["debian:bookworm-slim", "debian:trixie-slim", true],
    ["ubuntu", "debian:trixie-slim", true],
    ["mysql", "mariadb", true],
    ["python", "python:3.13", false],
    ["python:3-slim", "python:3.13-slim", false],
    ["python:slim", "python:3.13-slim", false],
    ["docker/dockerfile:1.7", "docker/dockerfile:1", false],
    ["ghcr.io/astral-sh/uv:0.14", "astral/uv", false],
])("%s served by %s breaks a pin: %s", async (asked, answered, isBroken) => {
    const requests = ofSubmission();
    await hear(requests, image(asked, answered));
    expect(requests.substitute).toEqual(isBroken ? { asked, answered } : undefined);
    expect(requests.notes).toHaveLength(1);
});

test("stand-ins for the project's own setup and images are not the student's", async () => {
    const requests = new RequestWatch();
    await hear(requests, image("alpine:3.20", "alpine-like"));
    requests.beginSubmission(["docker.io/library/redis:7"]);
    await hear(requests, image("redis:7", "redis"));
    expect(requests.substitute).toBeUndefined();
});

test("a substitute counts after any number of harmless stand-ins", async () => {
    const requests = ofSubmission();
    for (let minor = 0; minor < 30; minor++)
        await hear(requests, image(`docker/dockerfile:1.${minor}`, "docker/dockerfile:1"));
    await hear(requests, { kind: "package-stand-in", standIn: { asked: "express@4.0.0", answered: "express@5.1.0" } });
    expect(requests.substitute?.asked).toBe("express@4.0.0");
});

test("a Debian package that is missing here is an obstacle", async () => {
    const requests = ofSubmission();
    await hear(requests, { kind: "missing-packages", names: ["curl=7.68*"] });
    expect(inEnglish(requests.obstacle!)).toBe("curl=7.68* could not be downloaded here.");
});

test.each([
    ["0.4.0", [{ kind: "package-stand-in", standIn: { asked: "uv==0.4.0", answered: "uv==0.14.0" } }]],
    ["0.14.0", []],
    ["", []],
])("uv's installer reports whether version '%s' gets a substitute", async (version, expected) => {
    const url = new URL(`https://astral.sh/uv/programs/uv?version=${version}`);
    const files = [{ filename: "uv-0.14.0-py3-none-manylinux_2_17_x86_64.whl", url: "/files/uv" }];
    const told: Told[] = [];
    await installer({
        url,
        request: new Request(url),
        client: "curl",
        tell: one => void told.push(one),
        ask: async address => (address.includes("/simple/") ? Response.json({ files }) : Response.error()),
    });
    expect(told).toEqual(expected);
});
