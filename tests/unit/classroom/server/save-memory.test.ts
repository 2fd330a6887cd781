import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { root } from "../../../../src/shared/node/project";

/** Prints by what factor the young generation has grown while many objects stayed alive. */
const script = (isSaving: boolean) => `
    import { getHeapSpaceStatistics } from "node:v8";
    import { saveMemory } from "./src/cli/commands/class/save-memory.ts";
    const size = () => getHeapSpaceStatistics().find(space => space.space_name === "new_space").space_size;
    if (${isSaving}) saveMemory();
    const before = size();
    export const kept = Array.from({ length: 1e6 }, (_, index) => ({ index }));
    console.log(size() / before);
`;

function growth(isSaving: boolean): number {
    const options = ["--import", "tsx", "--disable-warning=ExperimentalWarning", "--input-type=module"];
    const { stdout, stderr } = spawnSync(process.execPath, [...options, "--eval", script(isSaving)], {
        cwd: root,
        encoding: "utf8",
    });
    expect(stderr).toBe(""); // where V8 names a flag that it does not know
    return parseFloat(stdout);
}

test("V8 knows the class server's flags, and keeps its young generation small", () => {
    // it has two halves, of which the second is allocated at the first collection
    expect(growth(true)).toBeLessThanOrEqual(2);
    expect(growth(false)).toBeGreaterThan(2);
});
