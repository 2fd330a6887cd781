import { describe, expect, test } from "vitest";
import { check } from "../fakes";

const passes = async (fields: object, path: string, content: string) =>
    (await check("file", { path, ...fields }, { files: { [path]: content } })).status === "pass";

describe("an instruction", () => {
    const copyAll = { name: "COPY", matches: "^(\\.|app\\.py)\\s" };
    const install = { name: "RUN", contains: ["pip install", "requirements.txt"] };
    const copyFirst = { name: "COPY", before: "RUN pip install" };
    test.each<[object, string, boolean]>([
        [copyAll, "COPY ./ ./", true],
        [copyAll, 'COPY ["./app.py", "./"]', true],
        [copyAll, "COPY ../ ./", false],
        [{ name: "COPY", arguments: ". ." }, "WORKDIR /app/\nCOPY . /app/", true],
        [{ name: "COPY", arguments: ". /app" }, "WORKDIR /app\nCOPY . .", true],
        [{ name: "COPY", arguments: ". ." }, "WORKDIR /app\nCOPY . /apple", false],
        [{ name: "COPY", arguments: ". ." }, "COPY . /app\nWORKDIR /app", false],
        [{ name: "COPY", arguments: "a b ." }, 'COPY ["a b", "."]', false],
        [install, "RUN pip3 install -r requirements.txt", true],
        [install, "RUN cd /app && python3 -m pip --no-cache-dir install -r ./requirements.txt", true],
        [install, 'RUN ["pip", "install", "-r", "requirements.txt"]', true],
        [install, "RUN pip3 uninstall -r requirements.txt", false],
        [{ name: "RUN", contains: "pip3 install" }, "RUN pip install flask", true],
        [{ name: "RUN", contains: "python3" }, "RUN apt-get install python2", false],
        [{ name: "RUN", arguments: "apt-get install python" }, "RUN apt-get install python3", false],
        [{ name: "RUN", contains: "apt-get install" }, "RUN apt -y install curl", true],
        [copyFirst, "COPY a .\nRUN pip3 install flask", true],
        [copyFirst, "RUN pip3 install flask\nCOPY a .", false],
        [{ name: "CMD", arguments: '["python", "app.py"]' }, 'CMD ["python3", "./app.py"]', true],
        [{ name: "CMD", arguments: '["python", "app.py"]' }, "CMD python app.py", false],
        [{ name: "FROM", matches: "^python:3" }, "FROM docker.io/library/python:3", true],
        [{ name: "EXPOSE", arguments: "80" }, "EXPOSE 80/tcp", true],
        [{ name: "EXPOSE", arguments: "80" }, "EXPOSE 80/udp", false],
        [{ name: "ENV", arguments: "A=b" }, 'ENV A "b"', true],
    ])("%j in %j: %s", async (instruction, lines, right) => {
        expect(await passes({ instruction }, "Dockerfile", `FROM busybox\n${lines}\n`)).toBe(right);
    });
});

describe(".dockerignore", () => {
    test.each<[string, string[], string[]]>([
        ["*.log", ["debug.log", ".log"], ["logs/debug.log", "debug.logs", "debugxlog"]],
        ["**/*.log", ["debug.log", "a/b/debug.log"], ["a/log"]],
        ["**.log", ["debug.log", "a/debug.log"], ["a.logs"]],
        ["a/**/z", ["a/z", "a/b/c/z", "a/z/in"], ["a/bz", "b/a/z"]],
        ["a/**", ["a/b", "a/b/c"], ["a", "ab"]],
        ["/a\r\n./b/\n  c/../d  ", ["a", "b/in/side", "./d"], ["x/a", "c"]],
        ["temp?", ["temp1", "tempa/x"], ["temp", "temp/x", "temp12"]],
        ["[a-c]x\n[^a-c]y\n\\*", ["bx", "dy", "*"], ["dx", "by", "e"]],
        ["*\n!src\nsrc/*.tmp", ["other", "src/a.tmp"], ["src/app.py"]],
        ["!a.md\n*.md", ["a.md"], []],
        ["\uFEFF#a\n #b\nc # d\n.", ["#b"], ["#a", "c"]],
    ])("%j", async (content, ignores, keeps) => {
        expect(await passes({ ignores, keeps }, ".dockerignore", content)).toBe(true);
        for (const one of ignores) expect(await passes({ keeps: one }, ".dockerignore", content)).toBe(false);
        for (const one of keeps) expect(await passes({ ignores: one }, ".dockerignore", content)).toBe(false);
    });

    test.each(["[a", "[]", "[a-]", "a\\", "!"])("%j is malformed", async line => {
        const files = { ".dockerignore": `a\n${line}` };
        expect(await check("file", { path: ".dockerignore", ignores: "a" }, { files })).toMatchObject({
            code: "file.bad-ignore-pattern",
            at: { line: 2 },
        });
    });

    test("a pattern on which backtracking would never finish", async () => {
        expect(await passes({ keeps: "a".repeat(200) }, ".dockerignore", `${"*a".repeat(100)}b`)).toBe(true);
    });
});
