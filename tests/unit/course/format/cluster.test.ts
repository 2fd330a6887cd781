import { describe, expect, test } from "vitest";
import { preparedName } from "../../../../src/authoring/prebuilt/name";
import { parseFence } from "../../../../src/course/format/markdown/fences";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { parseSolveLine } from "../../../../src/course/format/solve-script";
import { course, kinds } from "./fixture";

const FOLDER = "lessons/02-images/01-small";

function parsed(header: string, ...edits: [file: string, from: string, to: string][]) {
    const files = course();
    for (const [file, from, to] of [["lesson.md", "open:", `${header}\nopen:`], ...edits] as const) {
        const text = files.get(`${FOLDER}/${file}`) as string;
        expect(text).toContain(from);
        files.set(`${FOLDER}/${file}`, text.replace(from, to));
    }
    const { course: result, problems } = parseCourse(files, kinds);
    return { lesson: result.parts[0]?.lessons[0], said: problems.map(({ message }) => message).join("\n") };
}

describe("the field cluster", () => {
    test("starts the cluster before the lesson's own setup", () => {
        const { lesson, said } = parsed("cluster: { hosts: 3, managers: 1 }\nprepare: { run: [echo own] }");
        expect(said).toBe("");
        expect(lesson!.prepare!.run).toEqual([
            "bash /usr/local/lib/adapt-to-sandbox",
            "bash /usr/local/lib/hosts/start 3 1",
            "echo own",
        ]);
    });

    test("gives Kubernetes its memory and images", () => {
        const { requires } = parsed("cluster: { kubernetes: true }").lesson!;
        expect(requires.memory).toBe(1024);
        expect(requires.images).toEqual(expect.arrayContaining(["kubernetes:1.34", "etcd:3.5"]));
    });

    test.each([
        ["{}", "exactly one of `hosts`, `kubernetes`"],
        ["{ hosts: 2, kubernetes: true }", "exactly one of `hosts`, `kubernetes`"],
        ["{ hosts: 4 }", "3 or less"],
        ["{ hosts: 2, managers: 3 }", "more `managers` than `hosts`"],
    ])("refuses %s", (value, reason) => expect(parsed(`cluster: ${value}`).said).toContain(reason));

    test("lessons share a prebuilt checkpoint only if their clusters and images are equal", () => {
        const name = (...given: Parameters<typeof parsed>) => preparedName(parsed(...given).lesson!);
        const swarm = "cluster: { hosts: 3, managers: 1 }";
        expect(name(swarm)).toMatch(/^cluster-swarm-/);
        expect(name(`${swarm}\nprepare: { run: [echo own] }`, ["lesson.md", "version: 1", "version: 2"])).toBe(
            name(swarm),
        );
        expect(name("cluster: { hosts: 3, managers: 3 }")).not.toBe(name(swarm));
        expect(name(swarm, ["lesson.md", '"busybox:latest"', '"busybox:latest", redis'])).not.toBe(name(swarm));
        expect(name(`${swarm}\nprepare: { ahead: true, run: [echo own] }`)).toMatch(/^images-small-/);
    });
});

describe("naming a host", () => {
    const check = (host: string): [string, string, string] => [
        "checks.yaml",
        "{ ref: small }",
        `{ ref: small, on: ${host} }`,
    ];

    test("a check looks at node1 unless it names another, and its kind does not see the field", () => {
        const [first, second] = parsed("cluster: { hosts: 2 }", check("node2")).lesson!.steps;
        expect(first!.expect[0]!.on).toBe("node1");
        expect(second!.expect[0]).toEqual({ kind: "image", spec: { ref: "small" }, on: "node2" });
    });

    test("a block and a line of solve.sh go to the host's terminal", () => {
        expect(parseFence("bash run on=node3").action).toMatchObject({ terminal: 3, on: "node3" });
        expect(parseFence("bash run on=vm").action).toMatchObject({ terminal: 4 });
        expect(parseFence("bash run on=node2 terminal=3").mistakes).toHaveLength(1);
        expect(parseSolveLine("#: on node2: echo a: b")).toEqual({ kind: "type", line: "echo a: b", on: "node2" });
        expect(parseSolveLine("#: on node9: ls")).toBeUndefined();
    });

    test.each([
        check("node3"),
        ["lesson.md", "terminal=2", "on=node3"],
        ["solve.sh", "docker build", "#: on node3: docker build"],
    ])("%s cannot name one that the lesson lacks", (file, from, to) => {
        expect(parsed("cluster: { hosts: 2 }", [file, from, to]).said).toContain(
            "names node3, but the lesson has 2 hosts",
        );
    });
});
