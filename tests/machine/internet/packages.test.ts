/** Packages as a student installs them in the real guest and in its containers, from what the image contains. */
// @module-tag slow
// @packs apt
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { nativeIfPossible, startWithInternet, type StartedMachine } from "../machine";

let machine: StartedMachine;
const asked: string[] = [];

beforeAll(async () => {
    machine = await startWithInternet(asked, { native: nativeIfPossible });
});
afterAll(async () => machine?.stop());

async function run(line: string): Promise<{ code: number; output: string }> {
    const { code, stdout, stderr } = await machine.agent.exec(["sh", "-c", line]);
    return { code, output: stdout + stderr };
}

/** No warning, no error, nothing from debconf. */
const TROUBLE = /^(W|E|debconf|dpkg: warning)\b/m;

test("the guest's shell has wget, vi and git", async () => {
    const { output } = await run(`cd $(mktemp -d) && git init -q -b main && wget -qO list https://python.lab/ &&
        vi -es -c '1s/.*/edited/' -c wq list && git add list && git -c user.name=a -c user.email=a@b commit -qm first &&
        git clone -q . copy && cat copy/list`);
    expect(output).toMatch(/^edited\n[^]* flask /);
});

describe("apt-get", () => {
    test("in the guest", async () => {
        const { code, output } = await run(
            "apt-get update && apt-get install -y bzip2 && echo hello | bzip2 | bunzip2",
        );
        expect(output).not.toMatch(TROUBLE);
        expect(output).toContain("debian.lab, a mirror inside the page");
        expect(output).toMatch(/Setting up bzip2[^]*hello\n$/);
        expect(code).toBe(0);
    });

    test("in a container, with dependencies", async () => {
        const { code, output } = await run(
            "docker run --rm debian:trixie-slim sh -c 'apt-get update && apt-get install -y bc && echo 6*7 | bc'",
        );
        expect(output).not.toMatch(TROUBLE);
        expect(output).toMatch(/Setting up libreadline8t64[^]*Setting up bc[^]*\n42\n$/);
        expect(code).toBe(0);
    });

    test("vim starts with its plugins, without an error", async () => {
        const { output } = await run(
            `docker run --rm -t debian:trixie-slim sh -c 'apt-get update && apt-get install -y vim && vim -c "normal ihello" -c wq /a && cat /a'`,
        );
        expect(output).not.toMatch(/Error detected|E919/);
        expect(output).toMatch(/hello\s*$/);
    });

    test("a usual sources.list, with updates and security", async () => {
        const lines = [
            "debian.lab/debian trixie",
            "debian.lab/debian trixie-updates",
            "debian.lab/debian-security trixie-security",
        ];
        const { code, output } = await run(
            `printf '%s\\n' ${lines.map(line => `'deb [signed-by=/usr/share/keyrings/debian.lab.asc] http://${line} main'`).join(" ")} > /tmp/sources.list && apt-get -o Dir::Etc::SourceList=/tmp/sources.list update`,
        );
        expect([code, output]).toEqual([0, expect.not.stringMatching(TROUBLE)]);
    });

    test("a missing package", async () => {
        const { code, output } = await run("apt-get update && apt-get install -y no-such-package vim-nox");
        expect([code, output]).toEqual([
            100,
            expect.stringMatching(
                /Unable to locate package no-such-package[^]*no-such-package is not in debian\.lab[^]*vim-nox is not in debian\.lab.*apt-get install -y vim-tiny/,
            ),
        ]);
    });
});

test("pip in a container, even where no configuration names the index", { timeout: 600_000 }, async () => {
    asked.length = 0;
    const { code, output } = await run(
        "docker run --rm python:3.13-slim sh -c 'pip install -q pg8000 && python3 -c \"import pg8000\" && PIP_CONFIG_FILE=/dev/null pip download -q --no-deps --index-url https://python.lab/simple/ --cert /etc/ssl/certs/ca-certificates.crt requests && ls'",
    );
    expect(output).toContain("requests-");
    expect(code).toBe(0);
    expect(asked.filter(line => !line.endsWith(" 200"))).toEqual([]);
});
