import { xz } from "@napi-rs/lzma";
import { expect, test } from "vitest";
import { installModules, KernelModules } from "../../../../src/image/builder/stages/kernel/modules";
import { Tree } from "../../../../src/image/builder/tree/tree";

const files = new Tree();
const add = async (path: string, content: string, tree = files) =>
    tree.write(`${path}.xz`, await xz.compress(Buffer.from(content)));
await add("/m/kernel/net/llc/llc.ko", "\0depends=\0");
await add("/m/kernel/net/802/stp.ko", "\0depends=llc\0");
await add("/m/kernel/net/bridge/bridge.ko", "\0alias=rtnl-link-bridge\0alias=other\0depends=stp,llc\0");
await add("/m/kernel/crypto/ghash-generic.ko", "\0depends=\0");
const modules = new KernelModules(files, "/m");

test("a module comes after those that it needs, under either spelling of its name", async () => {
    const names = (await modules.named([...modules.namesIn(["net/bridge"]), "ghash_generic"])).map(({ name }) => name);
    expect(names).toEqual(["llc", "stp", "bridge", "ghash_generic"]);
    await expect(modules.named(["veth"])).rejects.toThrow("no module veth");
});

test("the indexes list all that a module needs, the first to load last, and its aliases", async () => {
    const disk = new Tree();
    installModules(await modules.named(["bridge"]), disk, "/lib");
    expect(disk.text("/lib/modules.dep").split("\n")).toContain(
        "kernel/net/bridge/bridge.ko: kernel/net/802/stp.ko kernel/net/llc/llc.ko",
    );
    expect(disk.text("/lib/modules.alias")).toBe("alias rtnl-link-bridge bridge\nalias other bridge\n");
});

test("a module loses its signature and nothing else", async () => {
    const signed = new Tree();
    await add("/m/one.ko", `codesig${"\0".repeat(11)}\x03~Module signature appended~\n`, signed);
    expect((await new KernelModules(signed, "/m").named(["one"]))[0]!.data.toString()).toBe("code");
});
