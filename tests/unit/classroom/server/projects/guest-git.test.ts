import { expect, test } from "vitest";
import { withClassGit } from "../../../../../src/sandbox/internet/class-git";
import { guestRemote } from "../../../../../src/shared/domain/class-git";
import { PROJECT } from "../../../../class/project-course";
import { setUp } from "./project-class";

test("a guest's requests reach only git's routes with the student's token", async () => {
    const { room, ada } = await setUp();
    const internet = withClassGit(
        () => Promise.reject(new Error("unexpected")),
        () => ({ site: room.url, token: ada.token, send: fetch }),
        () => PROJECT,
    );
    const listing = await internet(new Request(`${guestRemote(PROJECT)}/info/refs?service=git-upload-pack`));
    expect(await listing.text()).toContain("refs/heads/main");
    for (const path of ["/../../../../../git-password", "/%2e%2e/overview"])
        expect((await internet(new Request(guestRemote(PROJECT) + path, { method: "POST" }))).status).toBe(404);
});
