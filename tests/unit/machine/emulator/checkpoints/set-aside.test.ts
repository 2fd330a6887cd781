import { expect, test } from "vitest";
import { decodeText, encodeText, type Bytes } from "../../../../../src/shared/bytes/bytes";
import { MemoryPointFiles } from "./memory-files";
import { PointStore } from "../../../../../src/machine/emulator/checkpoints/checkpoint-store";
import { seal, unseal } from "../../../../../src/machine/emulator/checkpoints/sealed";
import { randomNumbers } from "../fake-image";
import { FakeGuest } from "./fake-guest";

/** A store with one checkpoint, which also needs the pack of the one that it has replaced. */
async function saved() {
    const files = new MemoryPointFiles();
    const store = new PointStore(files);
    const guest = await FakeGuest.start(store);
    const random = randomNumbers(1);
    await guest.work(random);
    await guest.keep();
    await guest.work(random);
    const { id } = await guest.keep();
    return { files, store, id, contents: guest.contents(), record: (await files.read(`${id}.point`))! };
}

const edited = (from: string, to: string) => async (record: Bytes) =>
    seal([encodeText(decodeText((await unseal(record))!).replace(from, to))]);

test.each<[string, string, (record: Bytes) => Promise<Bytes>]>([
    ["of a later version", "newer", edited('"version":2', '"version":3')],
    ["with a wrong field", "damaged", edited('"latest"', '"other"')],
    ["that is not JSON", "damaged", edited("{", "")],
    ["that was overwritten", "damaged", async record => record.map(() => 0)],
])("a record %s is set aside with all its files, until it is removed", async (_, why, change) => {
    const { files, store, id, contents, record } = await saved();
    await files.write(`${id}.point`, await change(record));
    await expect(store.open(id)).rejects.toMatchObject({ code: `point.${why}` });

    const fresh = await FakeGuest.start(store);
    await fresh.work(randomNumbers(2));
    const next = await fresh.keep();
    expect(await store.list()).toEqual([next]);
    await store.remove(next.id);
    expect(await store.setAside()).toEqual([{ id, why, bytes: await store.bytes() }]);

    await files.write(`${id}.point`, record);
    expect((await FakeGuest.start(store, id)).contents()).toBe(contents);
    await files.write(`${id}.point`, await change(record));
    await store.remove(id);
    expect(await files.list()).toEqual(new Map());
});

test("a checkpoint that has lost a file is set aside with the others", async () => {
    const { files, store, id } = await saved();
    await files.remove(`${id}.text`);
    const left = [...(await files.list()).keys()].filter(name => !name.includes(".disk"));
    await (await FakeGuest.start(store)).keep();
    expect(await store.setAside()).toMatchObject([{ id, why: "damaged" }]);
    expect([...(await files.list()).keys()]).toEqual(expect.arrayContaining(left));
});

test("a save that was cut off before its record is cleared away without a report", async () => {
    const { files, store, id } = await saved();
    await files.write(`${id}.point`, new Uint8Array());
    expect(await store.setAside()).toEqual([]);
    await store.remove((await (await FakeGuest.start(store)).keep()).id);
    expect(await files.list()).toEqual(new Map());
});

test("a state file of a later version is called newer, not damaged", async () => {
    const { files, store, id } = await saved();
    await files.write(`${id}.state`, await seal([encodeText("version 3\nanything")]));
    await expect(store.open(id)).rejects.toMatchObject({ code: "point.newer" });
});

test("an exported file of a later version, or with such a record, is called newer", async () => {
    const { store, record } = await saved();
    const later = await edited('"version":2', '"version":3')(record);
    const list = JSON.stringify([["a.point", later.byteLength]]);
    for (const parts of [["Drydock: a kept machine, form 2\n"], [`Drydock: a kept machine, form 1\n${list}\n`, later]])
        await expect(store.import(new Blob(parts))).rejects.toMatchObject({ code: "point.newer" });
});
