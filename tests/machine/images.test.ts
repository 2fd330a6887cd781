/** The container images of the core. Those of the other packs are tested in packs/. */
// @module-tag slow
import { describe, expect, test } from "vitest";
import { CORE } from "../../src/image/builder/packs/list";
import { nativeIfPossible } from "./machine";
import { describePack } from "./packs/describe-pack";
import { useGuest } from "./test-guest";

describePack(CORE, {
    "hello-world:latest": { run: "docker run --rm hello-world", prints: /^Hello from Docker!/ },
    "debian:trixie-slim": { run: "docker run --rm debian:trixie-slim perl -e 'print 6 * 7'", prints: /^42$/ },
    "busybox:latest": { run: "docker run --rm busybox awk 'BEGIN { print 6 * 7 }'", prints: /^42$/ },
    "python:3.13-slim": {
        run: `docker run --rm python:3.13-slim python -c 'import urllib.request as r; print(r.urlopen("https://python.lab/simple/").status)'`,
        prints: /^200$/,
    },
});

describe("python:3.13-slim", () => {
    const { sh } = useGuest({ native: nativeIfPossible });

    test("compiles nothing at its start: all bytecode is there and is used without a check", async () => {
        const said = await sh(
            "docker run --rm python:3.13-slim sh -c 'python -v /usr/local/bin/pip --version 2>&1; python -v -c \"import http.server, json, logging, ssl, email, asyncio\" 2>&1'",
        );
        expect(said).toContain("pip 25");
        expect(
            said
                .split("\n")
                .filter(line => /bytecode is stale|code object from [^ ]*\.py$|could not create|wrote /.test(line)),
        ).toEqual([]);
    });
});

describe("the base", () => {
    const { sh } = useGuest({ native: nativeIfPossible });

    test("trusts the sandbox's authority and uses its package repository", async () => {
        expect(await sh("docker run --rm debian:trixie-slim cat /etc/apt/sources.list")).toContain(
            "http://debian.lab/debian trixie main",
        );
        expect(
            await sh(
                "docker run --rm debian:trixie-slim sh -c 'cat /usr/local/share/ca-certificates/drydock.crt; ls /etc/ssl/certs'",
            ),
        ).toMatch(/BEGIN CERTIFICATE[^]*ca-certificates\.crt/);
    });
});
