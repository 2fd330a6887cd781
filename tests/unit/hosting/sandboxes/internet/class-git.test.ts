import { expect, test } from "vitest";
import { guestRemote } from "../../../../../src/shared/domain/class-git";
import { connect } from "./mock-agent";

const SHOP = "@lab/projects/shop";

test("a guest reads and pushes only the repository that its page allows", async () => {
    const { network, raw } = await connect();
    const forwarded: string[] = [];
    network.git = {
        site: "http://localhost/",
        token: "secret",
        send: async ({ url }) => (forwarded.push(url), new Response("")),
    };
    const allow = (repository?: string): void =>
        network.receive({ kind: "settings", standIns: false, lesson: SHOP, repository });
    const statuses = async (project: string): Promise<number[]> => [
        (await raw("GET", `${guestRemote(project)}/info/refs?service=git-upload-pack`)).status,
        (await raw("POST", `${guestRemote(project)}/git-upload-pack`)).status,
        (await raw("POST", `${guestRemote(project)}/git-receive-pack`)).status,
    ];

    expect(await statuses(SHOP)).toEqual([403, 403, 403]);
    allow(SHOP);
    for (const other of ["@lab/projects/bank", `${SHOP}-2`, "projects/shop", `${SHOP}/../bank`])
        expect(await statuses(other)).toEqual([403, 403, 403]);
    expect(forwarded).toEqual([]);
    expect(await statuses(SHOP)).toEqual([200, 200, 200]);
    allow(undefined);
    expect(await statuses(SHOP)).toEqual([403, 403, 403]);
});
