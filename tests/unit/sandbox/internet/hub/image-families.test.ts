import { describe, expect, test } from "vitest";
import {
    adviceOn,
    imageFamilies,
    parseFamilies,
    spelled,
} from "../../../../../src/sandbox/internet/hub/image-families";
import { missingImage } from "../../../../../src/sandbox/internet/hub/missing-image";

/** What the page's Docker Hub has, and some of what it may have. */
const shelf = new Map<string, string[]>([
    ["library/busybox", ["latest", "1.37", "1.37.0"]],
    ["library/debian", ["trixie-slim", "13-slim"]],
    ["library/python", ["3.13-slim", "3.13.5-slim"]],
    ["library/node", ["20-slim", "20.19.2-slim"]],
    ["library/nginx", ["latest", "1.26", "1.26.3"]],
    ["library/redis", ["latest", "8"]],
    ["library/postgres", ["17", "latest"]],
    ["library/openjdk", ["21", "21-jdk"]],
    ["library/gcc", ["latest", "14"]],
    ["library/registry", ["2", "latest"]],
    ["docker/dockerfile", ["1", "1.19", "latest"]],
]);
const full = new Map([...shelf, ["library/mariadb", ["11.8"]], ["library/php", ["8.4-apache"]]]);

const standInFor = (image: string, on = shelf) => {
    const [name = "", tag = "latest"] = image.split(":");
    const { standIn } = adviceOn(name.includes("/") ? name : `library/${name}`, tag, on);
    return standIn && spelled(standIn);
};

describe("stand-ins", () => {
    test.each([
        ["ubuntu", "debian:trixie-slim"],
        ["ubuntu:20.04", "debian:trixie-slim"],
        ["debian:bookworm", "debian:trixie-slim"],
        ["python", "python:3.13-slim"],
        ["python:3", "python:3.13-slim"],
        ["python:3.8-slim", "python:3.13-slim"],
        ["python:3.12-alpine3.20", "python:3.13-slim"],
        ["python:slim-bookworm", "python:3.13-slim"],
        ["node", "node:20-slim"],
        ["node:18-alpine", "node:20-slim"],
        ["node:lts-buster", "node:20-slim"],
        ["openjdk:17-jdk-slim", "openjdk:21"],
        ["eclipse-temurin:17-jre", "openjdk:21"],
        ["nginx:alpine", "nginx"],
        ["nginx:1.25", "nginx"],
        ["redis:7-alpine", "redis"],
        ["postgres:16-alpine", "postgres:17"],
        ["registry:3", "registry:2"],
        ["docker/dockerfile:1.4", "docker/dockerfile:1"],
        ["docker/dockerfile:1-labs", "docker/dockerfile:1"],
    ])("%s: %s", (asked, answers) => expect(standInFor(asked)).toBe(answers));

    test.each(["python:2.7", "python:2-alpine", "mongo", "fedora", "me/app", "php:8.2-fpm"])("%s: none", asked =>
        expect(standInFor(asked)).toBeUndefined(),
    );

    test("an image that this hub lacks is not offered; it is where there is one", () => {
        expect(standInFor("mysql:8")).toBeUndefined();
        expect(standInFor("alpine:3.20")).toBeUndefined();
        expect(standInFor("mysql:8", full)).toBe("mariadb:11.8");
        expect(standInFor("php:7.4-apache", full)).toBe("php:8.4-apache");
        expect(standInFor("alpine:3.20", new Map([["library/alpine-like", ["latest"]]]))).toBe("alpine-like");
    });

    test("with Alpine's commands for Alpine's variants, where there is such an image", () => {
        const alpine = new Map([
            ...shelf,
            ["library/node", ["20-slim", "20-alpine-like"]],
            ["library/nginx", ["latest", "alpine-like"]],
            ["library/python", ["3.13-slim", "3.13-alpine-like"]],
            ["library/openjdk", ["21", "21-alpine-like"]],
        ]);
        expect(standInFor("node:18-alpine", alpine)).toBe("node:20-alpine-like");
        expect(standInFor("node:lts-alpine3.20", alpine)).toBe("node:20-alpine-like");
        expect(standInFor("node:18-slim", alpine)).toBe("node:20-slim");
        expect(standInFor("nginx:1.25-alpine", alpine)).toBe("nginx:alpine-like");
        expect(standInFor("nginx:stable", alpine)).toBe("nginx");
        expect(standInFor("python:3.12-alpine", alpine)).toBe("python:3.13-alpine-like");
        expect(standInFor("python:2.7-alpine", alpine)).toBeUndefined();
        expect(standInFor("eclipse-temurin:17-jre-alpine", alpine)).toBe("openjdk:21-alpine-like");
        expect(standInFor("redis:7-alpine", alpine)).toBe("redis");
    });

    test.each([
        ["busybox:1.28.4", "busybox:like-1.28"],
        ["busybox:1.36", "busybox"],
        ["registry.example/google-samples/kubernetes-bootcamp:v1", "sample-server"],
        ["jocatalin/kubernetes-bootcamp:v2", "sample-server"],
        // the tutorial rolls this one back
        ["registry.example/google-samples/kubernetes-bootcamp:v10", undefined],
        ["student/echoserver", undefined],
    ])("%s of the Kubernetes tutorials gets %s", (image, standIn) => {
        const samples = new Map([
            ["library/busybox", ["latest", "like-1.28"]],
            ["library/sample-server", ["latest"]],
        ]);
        expect(standInFor(image, samples)).toBe(standIn);
    });

    test.each([
        ["latest", "latest", true],
        ["0.9.5", "latest", false],
        ["python3.12-bookworm-slim", "python3.13-trixie-slim", false],
    ])("uv's tag %s in another registry gets astral/uv:%s; unasked: %s", (asked, tag, always) => {
        const uv = new Map([["astral/uv", ["latest", "python3.13-trixie-slim"]]]);
        expect(adviceOn("registry.example/astral-sh/uv", asked, uv)).toMatchObject({ standIn: { tag }, always });
    });

    test("without a tag the newest there is answers", () =>
        expect(standInFor("mariadb:10", new Map([["library/mariadb", ["9.1", "11.8", "10.2"]]]))).toBe("mariadb:11.8"));

    test("no image that is there is a family's stand-in for a family that never comes first", () => {
        for (const [index, { names, tags }] of imageFamilies.entries())
            if (tags === undefined)
                for (const later of imageFamilies.slice(index + 1))
                    expect(later.names.filter(name => names.includes(name))).toEqual([]);
    });
});

describe("the data file", () => {
    test.each([
        ["an unknown field", { families: [{ names: ["a"], target: "b" }] }],
        ["no names", { families: [{ names: [] }] }],
        ["a name that is none", { families: [{ names: ["A B"] }] }],
        ["a target that is none", { families: [{ names: ["a"], standIns: ["b:c:d"] }] }],
        ["words that no status line takes", { families: [{ names: ["a"], because: "weil das Bild fehlt – leider" }] }],
    ])("%s is refused", (_, data) => expect(() => parseFamilies(data)).toThrow());
});

describe("what is said of a missing image", () => {
    const words = (image: string, on = false) => {
        const [name = "", tag = "latest"] = image.split(":");
        return missingImage(name.includes("/") ? name : `library/${name}`, tag, shelf, on).words;
    };
    const turnOn = "which stands in for it if you turn on stand-ins in the network panel";
    const add = "Whoever runs Drydock can add it: drydock bundle add image";

    test.each([
        ["ubuntu:20.04", ` Nearest: debian:trixie-slim, ${turnOn}.`, `${add} ubuntu:20.04`],
        [
            "python:2.7",
            " Of python it has the tags 3.13-slim, 3.13.5-slim. Nearest: python:3.13-slim.",
            `${add} python:2.7`,
        ],
        ["alpine", " Nearest: debian:trixie-slim.", `${add} alpine`],
        ["ngnix", " Did you mean nginx?", "Pull it: docker pull nginx"],
        ["ngnix:alpine", " Did you mean nginx?", "Pull it: docker pull nginx"],
        ["pyhton:3.9", " Did you mean python?", "Pull it: docker pull python:3.13-slim"],
        ["ubunut", " Did you mean ubuntu?", `${add} ubuntu`],
        ["mogno", " Did you mean mongo?", `${add} mongo`],
        ["mongo", "", `${add} mongo`],
        ["rust:1.75", "", `${add} rust:1.75`],
        ["grafana/grafana", "", `${add} grafana/grafana`],
        // the student's own, which was never built
        ["myapp", "", "If it is yours, build it first: docker build -t myapp ."],
        ["student/web:1.0", " If it is yours, build or push it first.", `${add} student/web:1.0`],
    ])("%s", (image, why, command) => expect(words(image)).toBe(`${image} is not in this sandbox.${why}\n${command}`));

    test("a variant that is not here of a name that is", () => {
        expect(missingImage("library/php", "8.2-cli", full, false).words).toBe(
            `php:8.2-cli is not in this sandbox (PHP is here in its variants with Apache and FPM only). Of php it has the tag 8.4-apache. Nearest: php:8.4-apache.\n${add} php:8.2-cli`,
        );
        const many = new Map([["library/own", Array.from({ length: 10 }, (_, index) => `v${index}`)]]);
        expect(missingImage("library/own", "w", many, false).words).toContain("v7 and 2 more. Nearest: own:v9.");
    });

    test("stand-ins that are on are not offered", () => expect(words("ubuntu", true)).not.toContain(turnOn));

    test("each line fits a status line", () => {
        for (const { names } of imageFamilies)
            for (const name of names) expect(words(name)).toMatch(/^[\x20-\x7e]+\n[\x20-\x7e]+$/);
    });
});
