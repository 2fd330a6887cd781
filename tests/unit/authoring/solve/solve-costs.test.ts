import { expect, test } from "vitest";
import { costsTable } from "../../../../src/authoring/solve/solve-costs";

const step = (name: string, seconds: number, ...commands: [line: string, seconds: number][]) => ({
    step: name,
    seconds,
    checkSeconds: 0.5,
    commands: commands.map(([line, took]) => ({ line, seconds: took, instructions: took * 100, code: 0, output: "" })),
});

test("time per step, and the slowest commands of all lessons, as means of the runs", () => {
    expect(
        costsTable([
            {
                lesson: "images/flask",
                steps: [
                    step("build", 10, ["docker build .", 8], ["docker images", 1]),
                    step("run", 3, ["docker run a", 2]),
                    step("build", 14, ["docker build .", 12], ["docker images", 2]),
                    step("run", 3, ["docker run a", 2]),
                ],
            },
            { lesson: "containers/lifecycle", steps: [step("stop", 12.3, ["docker stop clock", 11])] },
        ]),
    ).toMatchInlineSnapshot(`
      "Time per step (seconds in all, and for the check after the solution):
        images/flask#build           12.0     0.5
        images/flask#run              3.0     0.5
        containers/lifecycle#stop    12.3     0.5

      Slowest commands (seconds, and millions of the guest's instructions):
        containers/lifecycle#stop    11.0    1100  docker stop clock
        images/flask#build           10.0    1000  docker build .
        images/flask#run              2.0     200  docker run a
        images/flask#build            1.5     150  docker images
      "
    `);
});

test("no column for instructions that nobody counted", () => {
    const typed = { line: "docker ps", seconds: 0.2, instructions: 0, code: 0, output: "" };
    const table = costsTable([
        { lesson: "a/b", steps: [{ step: "one", seconds: 1, checkSeconds: 0, commands: [typed] }] },
    ]);
    expect(table.split("\n").slice(-3)).toEqual(["Slowest commands (seconds):", "  a/b#one     0.2  docker ps", ""]);
});

test("only the ten slowest", () => {
    const many = Array.from({ length: 30 }, (_, index): [string, number] => [`command ${index}`, index]);
    const listed = costsTable([{ lesson: "a/b", steps: [step("one", 500, ...many)] }]);
    expect(listed.match(/command \d+/g)).toEqual([29, 28, 27, 26, 25, 24, 23, 22, 21, 20].map(at => `command ${at}`));
});

test("nothing was run", () => expect(costsTable([])).toContain("Slowest commands"));
