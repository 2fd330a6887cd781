import { describe, expect, test } from "vitest";
import { onlyReads } from "../../../../src/authoring/import/reading";
import { commandUnits, waits } from "../../../../src/authoring/import/shell-lines";
import { scriptCheck } from "../../../../src/authoring/import/step";

describe("commands that belong together", () => {
    test.each([
        ["one a line", "ls\n\npwd # here\n# a comment", ["ls", "pwd # here"]],
        ["a prompt", "$ ls", ["ls"]],
        ["a backslash", "docker run \\\n  -d a\nls", ["docker run \\\n  -d a", "ls"]],
        ["a heredoc", "cat > a <<'END'\nls\n# b\nEND\npwd", ["cat > a <<'END'\nls\n# b\nEND", "pwd"]],
        ["a quote", "echo 'a\nb'\nls", ["echo 'a\nb'", "ls"]],
        ["a loop", "for a in 1 2; do\n  echo $a\ndone\nls", ["for a in 1 2; do\n  echo $a\ndone", "ls"]],
        ["a condition", "if true; then\n  if false; then ls; fi\nfi", ["if true; then\n  if false; then ls; fi\nfi"]],
        ["a pipe", "docker ps |\n  wc -l", ["docker ps |\n  wc -l"]],
        ["a substitution", 'docker rm $(docker ps -q)\necho "it\'s"', ["docker rm $(docker ps -q)", 'echo "it\'s"']],
        ["a comment with a quote", "ls # it's\npwd", ["ls # it's", "pwd"]],
        ["a string, not a heredoc", "cat <<< word\nls", ["cat <<< word", "ls"]],
    ])("%s", (_name, code, units) => expect(commandUnits(code)).toEqual(units));
});

test.each([
    ["vi a", true],
    ["docker logs -f a", true],
    ["docker logs a", false],
    ["docker run -it ubuntu", true],
    ["docker run -it --rm ubuntu bash", true],
    ["docker run -itd ubuntu bash", false],
    ["docker run -it ubuntu ls", false],
    ["docker exec -it a sh", true],
    ["docker exec -it a sh -c ls", false],
    ["docker compose up", true],
    ["docker-compose up -d", false],
    ["docker compose up --build --wait", false],
    ["docker stats", true],
    ["docker stats --no-stream", false],
    ["ping -c 1 a", false],
    ["tail -f a", true],
])("%s waits: %s", (command, expected) => expect(waits(command) !== undefined).toBe(expected));

test.each([
    ["docker ps | grep -q web", true],
    ["docker run --rm web", false],
    ["docker exec web ls", false],
    ["test -f a && [ -s a ] || exit 1", true],
    ["if ! grep -q a b; then\n  echo no\n  exit 1\nfi", true],
    ['[ "$(docker ps -q | wc -l)" -eq 2 ]', true],
    ['[ "$(docker run a)" = b ]', false],
    ["X=$(docker images -q a)\n[[ -n $X ]]", true],
    ["X=$(docker rm a)", false],
    ["echo `rm a`", false],
    ["curl -s localhost | grep a", true],
    ["curl -X POST localhost", false],
    ["curl -so a localhost", false],
    ["docker ps > log", false],
    ["docker ps > /dev/null 2>&1", true],
    ["{ docker ps; } >> ${LOGFILE} 2>&1", true],
    ['date >> "/ks/verify.log"', true],
    ["{ docker ps; } >> ${OUT} 2>&1", false],
    ["sed -i s/a/b/ c", false],
    ["rm a", false],
    ["./verify", false],
    ["docker compose -f a.yaml ps", true],
    ["docker compose -f a.yaml up", false],
    ["if [ $(docker rm -f web) = web ]; then exit 0; fi", false],
])("%s only reads: %s", (script, expected) => expect(onlyReads(script)).toBe(expected));

describe("a script as a check", () => {
    const runOf = (script: string) => (scriptCheck("A", script).script as { run: string }).run;

    test("stays as it is where it asks for sh", () => expect(runOf("#!/bin/sh\nls\n")).toBe("ls\n"));
});
