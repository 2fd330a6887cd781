import { expect, test } from "vitest";
import type { Agent } from "../../../../../src/machine/agent/agent";
import { SessionShells } from "../../../../../src/web/app/session/session-shells";
import type { Guest } from "../../../../../src/machine/guest/guest";
import { hostOfTerminal } from "../../../../../src/course/format/cluster-setup/cluster";

test.each([
    [2, ["node2", "bash", "--login"]],
    [4, ["bash", "--login"]],
])("terminal %i of a lesson with hosts runs %j", async (terminal, expected) => {
    let asked: readonly string[] = [];
    const pty: Agent["pty"] = ({ argv }) => ((asked = argv), Promise.reject(new Error("enough")));
    const nothing = () => undefined;
    const shells = new SessionShells(
        {},
        {
            guest: async () => ({ agent: { pty } }) as unknown as Guest,
            filesReady: async () => undefined,
            hostOf: number => hostOfTerminal({ hosts: 3 }, number),
            prompted: nothing,
            typed: nothing,
            started: nothing,
            over: nothing,
            ended: nothing,
        },
    );
    await expect(shells.open({ terminal, columns: 80, rows: 24 })).rejects.toThrow("enough");
    expect(asked.slice(-3)).toEqual(expected);
});
