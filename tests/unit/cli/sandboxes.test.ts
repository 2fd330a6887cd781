import { expect, test } from "vitest";
import { serveOptions } from "../../../src/cli/commands/serve";

const settings = (line: string) => serveOptions(line.split(" ")).sandboxes;

test("sandboxes are off unless asked for, and then isolated", () => {
    expect(settings("--json")).toBeUndefined();
    expect(settings("--sandboxes docker --sandbox-idle 0.5")).toMatchObject({
        spec: { trusted: false },
        limits: { idle: 30_000 },
    });
});

test.each([
    ["9100", "localhost"],
    ["0.0.0.0:9100", "0.0.0.0"],
    ["[::1]:9100", "::1"],
])("--metrics %s", (typed, host) => {
    expect(settings(`--sandboxes docker --metrics ${typed}`)?.metrics).toEqual({ host, port: 9100 });
});

test.each([
    ["--trusted-students", "needs --sandboxes"],
    ["--sandboxes podman", "docker or kubernetes"],
    ["--sandboxes docker --sandbox-memory 2G", "whole number from 256"],
    ["--sandboxes docker --sandbox-max 0", "from 1 to"],
    ["--sandboxes docker --sandbox-group a&b", "lower-case letters"],
    ["--sandboxes docker --sandbox-pod pod.yaml", "needs --sandboxes kubernetes"],
    ["--sandboxes docker --metrics host:", "takes a port"],
    ["--sandboxes docker --sandbox-class lab:5173", "URL of a class server"],
])("%s is refused", (line, words) => {
    expect(() => settings(line)).toThrow(words);
});
