// @module-tag slow
// @packs node nginx postgres pip spark cassandra
import { expect, test } from "vitest";
import { useEngine } from "./engine";
import { lessonsIn, solved } from "./solve";

const flags = useEngine();

const ids = (await lessonsIn("lessons/10-projects")).map(({ id }) => id);

test.each(ids)("the reference solution and the samples of %s earn their points on sandboxes", async id => {
    expect(await solved([id, ...flags])).toMatchObject([{ lesson: id, passed: true, ranIn: "sandbox" }]);
});
