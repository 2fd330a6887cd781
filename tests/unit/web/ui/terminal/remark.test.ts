import { expect, test } from "vitest";
import { leftFor, remarkOn } from "../../../../../src/web/ui/terminal/remark";

test.each([
    ["cd", "~"],
    ["cd ~", "~"],
    ['cd "$HOME/app"', "~/app"],
    ["mkdir ~/app && cd ~/app", "~/app"],
    ["cd /tmp; ls", "/tmp"],
    ["cd /workspace", undefined],
    ["cd /workspace/app", undefined],
    ["cd /tmp; cd /workspace", undefined],
    ["cd app", undefined],
    ["cd ..", undefined],
    ["(cd /tmp; ls)", undefined],
    ["cdrecord /tmp", undefined],
    ["docker exec web ls /tmp", undefined],
])("%s leads to %s", (line, folder) => {
    expect(leftFor(line)).toBe(folder);
});

test("who leaves the workspace is told what the editor shows; not if the command failed", () => {
    expect(remarkOn({ command: "cd ~", code: 0 }, true)).toMatchObject({ kind: "folder", command: "cd /workspace" });
    expect(remarkOn({ command: "cd ~", code: 1 }, true)).toBeUndefined();
    expect(remarkOn({ command: "cd ~", code: 0 }, false)).toBeUndefined();
    expect(remarkOn({ command: "dokcer ps", code: 127 }, true)).toMatchObject({ kind: "slip", command: "docker ps" });
});
