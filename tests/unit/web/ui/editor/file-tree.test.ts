// @vitest-environment happy-dom
import { fireEvent, render, screen } from "@testing-library/svelte";
import { expect, test } from "vitest";
import FileTree from "../../../../../src/web/ui/editor/FileTree.svelte";
import Bench from "../Bench.svelte";
import { makeLesson, makeStep, makeWorkbench } from "../fakes";

const folder = () => screen.getByRole("treeitem", { name: "app" });

test.each<[string, () => Promise<unknown>, string]>([
    ["nothing is chosen", async () => undefined, "new.txt"],
    ["a folder is chosen", () => fireEvent.click(folder()), "app/new.txt"],
    ["a file is chosen", () => fireEvent.click(screen.getByRole("treeitem", { name: "a.sh" })), "app/new.txt"],
    [
        "the workspace is chosen after a folder",
        () => fireEvent.click(folder()).then(() => fireEvent.click(screen.getByRole("button", { name: "/workspace" }))),
        "new.txt",
    ],
    [
        "the space below the rows is clicked",
        () => fireEvent.click(folder()).then(() => fireEvent.pointerDown(screen.getByRole("tree"))),
        "new.txt",
    ],
    [
        "Escape is pressed",
        () => fireEvent.click(folder()).then(() => fireEvent.keyDown(folder(), { key: "Escape" })),
        "new.txt",
    ],
])("where New file goes when %s", async (_, choose, path) => {
    const { workbench, workspace } = await makeWorkbench(makeLesson([makeStep("one")], { "app/a.sh": "" }));
    render(Bench, { workbench, show: FileTree });
    await choose();
    await fireEvent.click(screen.getByRole("button", { name: "New file" }));
    const field = screen.getByRole("textbox", { name: "File name" });
    await fireEvent.input(field, { target: { value: "new.txt" } });
    await fireEvent.keyDown(field, { key: "Enter" });
    await expect.poll(() => [...workspace.contents().keys()]).toEqual(["app/a.sh", path]);
});
