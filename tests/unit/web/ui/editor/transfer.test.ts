// @vitest-environment happy-dom
import { zipSync } from "fflate";
import { expect, test, vi } from "vitest";
import { treeRows } from "../../../../../src/web/ui/editor/tree";
import { decodeText, encodeText } from "../../../../../src/shared/bytes/bytes";
import { makeLesson, makeStep, makeWorkbench } from "../fakes";

async function open() {
    const { workbench, workspace } = await makeWorkbench(makeLesson([makeStep("one")], { "app.py": "start" }));
    const texts = () => Object.fromEntries([...workspace.contents()].map(([path, bytes]) => [path, decodeText(bytes)]));
    const told = () => workbench.notices.list.map(({ text }) => text);
    return { workbench, workspace, texts, told };
}

const project = new File(
    [
        new Uint8Array(
            zipSync({
                "shop/app.py": encodeText("theirs"),
                "shop/Dockerfile": encodeText("FROM busybox"),
                "shop/.git/HEAD": encodeText("x"),
                "shop/current": [encodeText("app.py"), { os: 3, attrs: 0o120777 * 2 ** 16 }],
            }),
        ),
    ],
    "shop.ZIP",
);

test("loose files go to the workspace; a text that would be replaced is shown first", async () => {
    const { workbench, workspace, texts } = await open();
    const { editor, transfer } = workbench;
    await workspace.write("app.py", "changed");
    await transfer.add([new File(["FROM busybox"], "Dockerfile"), new File(["theirs"], "app.py")]);
    await transfer.add([new File([new Uint8Array([0, 255])], "logo.png")], "www");
    expect(Object.keys(texts()).sort()).toEqual(["Dockerfile", "app.py", "www/logo.png"]);
    expect(editor.proposal).toMatchObject({ path: "app.py", before: "changed", after: "theirs" });
});

test("a zip replaces nothing without a yes, and then keeps even unsaved text", async () => {
    const { workbench, texts, told } = await open();
    const { editor, transfer, question } = workbench;
    await editor.show("app.py");
    editor.edited(editor.active!, "typed");
    for (const yes of [false, true]) {
        const adding = transfer.add([project]);
        await vi.waitFor(() => expect(question.asked?.text).toContain("with different content: app.py."), 20_000);
        expect(texts()).toEqual({ "app.py": "typed" });
        question.answer(yes);
        await adding;
    }
    expect(texts()).toEqual({ "app.py": "theirs", Dockerfile: "FROM busybox", ".replaced/1/app.py": "typed" });
    expect(editor.active).toMatchObject({ path: "app.py", text: "theirs", dirty: false });
    expect(told()).toEqual([
        "Added 2 files to /workspace. What they replaced is in .replaced/1. Left out: .git.",
        "Links cannot be added: shop/current.",
    ]);
});

test("a zip brings its history without settings and hooks, and never into a repository that is there", async () => {
    const { workbench, workspace, texts } = await open();
    const upload = (commit: string) => {
        const files = {
            "new.py": "",
            ".git/HEAD": commit,
            [`.git/objects/${commit}/01`]: "",
            ".git/config": "",
            ".git/hooks/pre-commit": "",
        };
        const entries = Object.entries(files).map(([path, text]) => [`shop/${path}`, encodeText(text)]);
        return workbench.transfer.add([new File([new Uint8Array(zipSync(Object.fromEntries(entries)))], "shop.zip")]);
    };
    await upload("aa");
    await upload("bb");
    expect(texts()).toEqual({ "app.py": "start", "new.py": "", ".git/HEAD": "aa", ".git/objects/aa/01": "" });
    expect(workspace.files.state).toContainEqual(expect.objectContaining({ path: ".git/refs", kind: "folder" }));
    expect(treeRows(workspace.files.state, new Set()).map(({ path }) => path)).toEqual(["app.py", "new.py"]);
});

test("one transfer runs at a time, and a refusal ends it with a message", async () => {
    const { workbench, told } = await open();
    const { transfer } = workbench;
    await Promise.all([transfer.add([new File(["<html>"], "shop.zip")]), transfer.download()]);
    expect(told()).toEqual([
        "Adding files is not done yet. Try again after that.",
        "shop.zip is not a zip, or is incomplete.",
    ]);
    expect(transfer.progress).toBeUndefined();
});
