import { describe, expect, test } from "vitest";
import { copiesOf } from "../../../../../src/sandbox/cluster-state/copies";
import { cellOf, groupsOf } from "../../../../../src/web/ui/cluster/copy-cells";
import { stores } from "../../../sandbox/cluster-state/nodes";
import recorded from "../../../sandbox/cluster-state/recorded";

const whole = (name: string) => name;

describe("what is said of a copy", () => {
    test("all lines of a merged text", async () => {
        const all = await stores();
        const text = "She opened the door.\nShe closed the book.";
        all[0]!.answer.copies[0]!.versions[0]!.value = text;
        const key = copiesOf(all).find(({ key }) => key === all[0]!.answer.copies[0]!.key)!;
        expect(cellOf(key, "a", whole)?.text).toBe(text);
    });

    test("an old copy is only maybe old on a node that has not answered since", async () => {
        const all = await stores();
        expect(cellOf(copiesOf(all)[0]!, "c", whole)?.mark).toBe("old");
        all[2]!.current = false;
        expect(cellOf(copiesOf(all)[0]!, "c", whole)?.mark).toBe("maybe old");
    });

    test("nodes with the same copy are one group", async () => {
        const all = await stores();
        const groups = () => groupsOf(copiesOf(all, recorded.a.ring)[0]!, ["a", "b", "c"]);
        expect(groups().map(({ nodes, cell }) => [nodes, cell.versions, cell.mark])).toEqual([
            [["a", "b"], "a:2", ""],
            [["c"], "a:1", "old"],
        ]);
        all[1]!.answer.copies = [];
        expect(groups().map(({ nodes, cell }) => [nodes, cell.mark])).toEqual([
            [["a"], ""],
            [["b"], "missing"],
            [["c"], "old"],
        ]);
    });
});
