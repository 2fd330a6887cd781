// @vitest-environment happy-dom
import { render } from "@testing-library/svelte";
import { expect, test } from "vitest";
import type { Lesson } from "../../../../../src/course/format/lesson";
import { playground } from "../../../../../src/course/format/playground/playground";
import PrintedLesson from "../../../../../src/web/ui/print/PrintedLesson.svelte";

function captions(more: Partial<Lesson>, ...fences: string[]): (string | undefined)[] {
    const introduction = ["Try these.", ...fences.map(words => `\`\`\`${words}\nls\n\`\`\``)].join("\n\n");
    const lesson = { ...playground, introduction, ...more };
    const { container } = render(PrintedLesson, { lesson, picture: () => undefined });
    return [...container.querySelectorAll("figure")].map(figure => figure.querySelector("figcaption")?.textContent);
}

test("a printed block says on which host it runs", () => {
    expect(captions({ cluster: { hosts: 3 } }, "bash run", "bash run on=node2", "bash run on=vm", "text")).toEqual([
        "node1",
        "node2",
        "VM",
        undefined,
    ]);
});

test("without hosts it names none", () => {
    expect(captions({}, "bash run", "bash run terminal=2")).toEqual([undefined, undefined]);
});
