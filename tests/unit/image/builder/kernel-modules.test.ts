import { expect, test } from "vitest";
import { KernelModules } from "../../../../src/image/builder/stages/kernel/modules";
import { Tree } from "../../../../src/image/builder/tree/tree";

const files = new Tree();
files.write("/m/kernel/net/llc/llc.ko", "\0depends=\0");
files.write("/m/kernel/net/802/stp.ko", "\0depends=llc\0");
files.write("/m/kernel/net/bridge/bridge.ko", "\0alias=rtnl-link-bridge\0alias=other\0depends=stp,llc\0");
files.write("/m/kernel/crypto/ghash-generic.ko", "\0depends=\0");
const modules = new KernelModules(files, "/m");

test("a module comes after those that it needs, under either spelling of its name", () => {
    const names = modules.named([...modules.namesIn(["net/bridge"]), "ghash_generic"]).map(({ name }) => name);
    expect(names).toEqual(["llc", "stp", "bridge", "ghash_generic"]);
    expect(() => modules.named(["veth"])).toThrow("no module veth");
});

test("the indexes list all that a module needs, the first to load last, and its aliases", () => {
    const disk = new Tree();
    modules.install(modules.named(["bridge"]), disk, "/lib");
    expect(disk.text("/lib/modules.dep").split("\n")).toContain(
        "kernel/net/bridge/bridge.ko: kernel/net/802/stp.ko kernel/net/llc/llc.ko",
    );
    expect(disk.text("/lib/modules.alias")).toBe("alias rtnl-link-bridge bridge\nalias other bridge\n");
});

test("a module loses its signature and nothing else", () => {
    const signed = new Tree();
    signed.write("/m/one.ko", `codesig${"\0".repeat(11)}\x03~Module signature appended~\n`);
    expect(new KernelModules(signed, "/m").named(["one"])[0]!.data.toString()).toBe("code");
});
