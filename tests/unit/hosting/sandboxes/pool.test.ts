import { expect, onTestFinished, test, vi } from "vitest";
import { sandboxSettings } from "../../../../src/cli/sandboxes";
import { Pool } from "../../../../src/hosting/sandboxes/pool/pool";
import { FakeDriver } from "./fake-driver";

function poolOn(driver: FakeDriver, max = 2, more = {}) {
    const settings = sandboxSettings("serve", { sandboxes: "docker" })!;
    const spec = { ...settings.spec, fingerprint: "vm", ...more };
    const pool = new Pool(driver, { ...settings, max, warm: 0, spec }, () => undefined);
    onTestFinished(() => pool.close());
    return pool;
}

const claim = (pool: Pool, owner: string, guest = "1") => pool.claim({ owner, guest }, new AbortController().signal);
const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 20_000 });

test("no sandbox that fails its own check is served", async () => {
    for (const fault of [{ root: 0 }, { devices: true }, { links: 1 }, { image: "another" }]) {
        const code = "image" in fault ? "sandboxes.other-image" : "sandboxes.not-isolated";
        const driver = new FakeDriver();
        const pool = poolOn(driver, 3);
        expect(await pool.check()).toEqual({ memory: 2048, features: ["netem"] });
        await claim(pool, "ada");
        Object.assign(driver.report, fault);
        await expect(claim(pool, "bob")).rejects.toMatchObject({ code: "gateway.no-start", cause: { code } });
        await expect(poolOn(driver, 3, { cpus: 1 }).check()).rejects.toMatchObject({ code });
    }
});

test("a launcher's last output is the reason for a failed start", async () => {
    const driver = new FakeDriver();
    driver.listed = { state: "exited", problem: "cannot use loop devices" };
    await expect(poolOn(driver).check()).rejects.toThrow("cannot use loop devices");
    expect([driver.created, driver.containers.size]).toEqual([1, 0]);
});

test("the queue is served in order, but a restart keeps its place", async () => {
    const pool = poolOn(new FakeDriver());
    await pool.check();
    await Promise.all([claim(pool, "ada"), claim(pool, "bob")]);
    const leaving = new AbortController();
    const positions: number[] = [];
    const [cy, di] = [
        claim(pool, "cy"),
        pool.claim({ owner: "di", guest: "1" }, leaving.signal, at => positions.push(at)),
    ];
    await expect(claim(pool, "ed")).rejects.toMatchObject({ code: "gateway.full" });
    await claim(pool, "ada", "2");
    expect(pool.overview().waiting).toEqual(["cy", "di"]);
    expect(await pool.end("bob", "restarted")).toBe(true);
    await cy;
    expect(positions).toEqual([2, 1]);
    leaving.abort();
    await expect(di).rejects.toThrow();
    expect(pool.overview().waiting).toEqual([]);
});

test("gateways that race give no sandbox twice, and leave an owner one", { timeout: 30_000 }, async () => {
    const driver = new FakeDriver();
    const [one, other] = [poolOn(driver, 8), poolOn(driver, 8)];
    await Promise.all([one.check(), other.check()]);
    const owners = ["a", "b", "c", "d"];
    const given = await Promise.all(owners.map((owner, index) => claim(index % 2 ? one : other, owner)));
    expect(given.map(({ container }) => driver.containers.get(container.id)!.status.claim!.owner)).toEqual(owners);
    await Promise.all([claim(one, "e", "1"), claim(other, "e", "2")]);
    await eventually(() =>
        [...driver.containers.values()].filter(({ status }) => status.claim?.owner === "e"),
    ).toHaveLength(1);
});

test("a gateway with new settings finds a student's sandbox, also when it is full", async () => {
    const driver = new FakeDriver();
    const earlier = poolOn(driver, 1);
    await earlier.check();
    const { container } = await claim(earlier, "ada");
    await earlier.close();
    const pool = poolOn(driver, 1, { fingerprint: "newer" });
    await pool.check();
    expect((await pool.find({ owner: "ada", guest: "1" })).sandbox?.container.id).toBe(container.id);
    expect(await pool.find({ owner: "bob", guest: "1" })).toEqual({ sandbox: undefined, isCertain: true });
});

test("a free sandbox with other settings is not handed out", async () => {
    const driver = new FakeDriver();
    await poolOn(driver).check();
    const pool = poolOn(driver, 2, { runtime: "kata" });
    await pool.check();
    expect((await claim(pool, "ada")).container.id).toBe("1");
});

test("a gateway starts no sandbox for its check if a student's has passed it", async () => {
    const driver = new FakeDriver();
    const earlier = poolOn(driver);
    await earlier.check();
    await claim(earlier, "ada");
    await earlier.close();
    const list = vi.spyOn(driver, "list");
    const pool = poolOn(driver);
    // on a busy computer, the pool acts on the launcher's status before `check` has seen it
    await eventually(() => pool.overview().claimed).toHaveLength(1);
    list.mockClear();
    await eventually(() => list.mock.calls.length).toBeGreaterThan(0);
    await pool.check();
    await pool.close();
    expect(driver.created).toBe(1);
});
