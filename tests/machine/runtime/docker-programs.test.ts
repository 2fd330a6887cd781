// @module-tag slow
// @packs dockerfile
import { describe, expect, test } from "vitest";
import { tooNewNote } from "../../../src/course/checks/explain/too-new";
import { instructionsOf } from "../../../src/machine/machine";
import { inEnglish } from "../../../src/shared/i18n/translate";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";

const guest = useGuest({ native: nativeIfPossible });
const { sh } = guest;

test("the client aligns wide, narrow and combining characters", async () => {
    await sh("for word in 漢字 abcd née\u0301s; do docker volume create --label kind=width --label word=$word; done");
    const table = await sh(`docker volume ls -f label=kind=width --format 'table {{.Label "word"}}\\t{{.Driver}}'`);
    const gaps = table
        .split("\n")
        .slice(1)
        .map(row => / +/.exec(row)![0].length);
    expect(gaps).toEqual([6, 6, 6]);
});

test.each(["", "# syntax=docker/dockerfile:1"])("COPY takes --parents and --exclude after %j", async syntax => {
    const dockerfile = `${syntax}\nFROM busybox\nCOPY --parents */*.txt /parents/\nCOPY --exclude=*.md a /excluded/\n`;
    await sh("mkdir -p /tmp/copy/a /tmp/copy/b && cd /tmp/copy && touch a/one.txt a/notes.md b/two.txt");
    await sh(`docker build -q -t copied -f - /tmp/copy <<'END'\n${dockerfile}END`);
    expect(await sh("docker run --rm copied find /parents /excluded -type f | sort")).toBe(
        "/excluded/one.txt\n/parents/a/one.txt\n/parents/b/two.txt",
    );
});

test("Compose runs a post_start hook", async () => {
    const service = "{ image: busybox, command: sleep 600, post_start: [{ command: touch /hooked }] }";
    await sh(`mkdir -p /tmp/hook && echo 'services: { web: ${service} }' >/tmp/hook/compose.yaml`);
    await sh("cd /tmp/hook && docker compose up -d");
    expect(await sh("cd /tmp/hook && docker compose exec web ls /hooked && docker compose down -t 0 2>/dev/null")).toBe(
        "/hooked",
    );
});

test.each([
    ["--newer", "docker run --newer busybox"],
    ["-Z", "docker run -Z busybox"],
    ["--newer", "docker compose up --newer"],
    ["--newer", "docker build --newer ."],
    ["image newer", "docker image newer"],
    ["compose newer", "docker compose newer"],
    ["newer", "docker buildx newer"],
    ["--newer", "printf 'FROM busybox\\nCOPY --newer a b\\n' | docker build -"],
    ["NEWER", "printf 'FROM busybox\\nNEWER a\\n' | docker build -"],
    ["newer", "echo 'services: { a: { image: busybox, newer: 1 } }' | docker compose -f - up"],
    ["newer", "echo 'services: { a: { image: busybox, newer: 1 } }' | docker stack config -c -"],
])("%s is named with the guest's versions after: %s", async (name, command) => {
    const note = await tooNewNote(guest.machine.agent, await sh(`! ${command} 2>&1`));
    const docker = await sh("docker version -f '{{.Server.Version}}' | cut -d+ -f1");
    expect(inEnglish(note!)).toContain(`spelling of \`${name}\`.`);
    expect(inEnglish(note!)).toContain(`Docker ${docker}, Compose `);
});

test("Compose reads a project without collecting garbage", async () => {
    await sh("echo 'services: { web: { image: busybox } }' >/tmp/compose.yaml");
    const trace = (setting: string): Promise<string> =>
        sh(`bash -lc '${setting} GODEBUG=gctrace=1 docker compose -f /tmp/compose.yaml config -q'`);
    expect(await trace("GOGC=100")).toContain("gc 1 ");
    expect(await trace("")).toBe("");
});

describe("in the VM", () => {
    const vm = useGuest({ native: false });

    // go-runewidth's table alone takes 300 million
    test.each(["docker --version", "docker buildx version", "docker compose version"])(
        "%s starts cheaply",
        async command => {
            await vm.sh(command);
            const before = await instructionsOf(vm.machine.machine);
            await vm.sh(command);
            expect((await instructionsOf(vm.machine.machine)) - before).toBeLessThan(250e6);
        },
    );
});
