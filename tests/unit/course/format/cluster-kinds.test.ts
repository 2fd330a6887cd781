import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { build as esbuild } from "esbuild";
import { build as vite, type Rolldown } from "vite";
import { expect, test } from "vitest";
import { CLUSTER_KINDS } from "../../../../src/shared/domain/cluster-kinds";
import { esbuildEmbed, viteEmbed } from "../../../../src/shared/node/embed-plugins";
import { root } from "../../../../src/shared/node/project";
import { packNamed } from "../../../../src/image/builder/packs/list";
import { stageFiles } from "../../../../src/image/fingerprint/stage-code";
import { CLUSTERS, LARGE_KINDS } from "../../../../src/course/format/cluster-setup/registry";
import { commandsOf, expand } from "../../../../src/course/format/cluster-setup/scripts";
import { isPlayground, playgroundId } from "../../../../src/course/format/lesson-address";

test("a script gets its values, and loses only ShellCheck's directives", () => {
    const script = '# why\n    # shellcheck disable=SC2086\necho @WORD@ "$@" "${all[@]}"\n';
    expect(expand(script, { WORD: "$&" })).toBe('# why\necho $& "$@" "${all[@]}"\n');
    expect(() => expand(script)).toThrow("@WORD@");
    expect(commandsOf("# why\none; two\n\nthree\n")).toEqual(["one; two", "three"]);
});

test.each(CLUSTER_KINDS)("the entry chunk knows whether %s has a playground", kind => {
    expect(isPlayground(playgroundId(kind))).toBe(CLUSTERS[kind].playground !== undefined);
});

test.each(LARGE_KINDS)("%s has a pack of its name", kind => {
    expect(packNamed(kind).name).toBe(kind);
});

test("no kind's setup counts for the code that all checkpoints share", () => {
    const files = stageFiles(["src/authoring/prebuilt/make-checkpoint.ts"]);
    expect([...files.keys()].filter(path => /cluster-setup\/(kinds|registry)/.test(path))).toEqual([]);
});

const entry = join(root, "src/course/format/cluster-setup/registry.ts");

const bundlers: Record<string, () => Promise<string>> = {
    async esbuild() {
        const { outputFiles } = await esbuild({
            entryPoints: [entry],
            bundle: true,
            globalName: "registry",
            write: false,
            plugins: [esbuildEmbed()],
        });
        return outputFiles[0]!.text;
    },
    async Vite() {
        const built = await vite({
            configFile: false,
            logLevel: "error",
            plugins: [viteEmbed()],
            build: { write: false, lib: { entry, name: "registry", formats: ["iife"] } },
        });
        return (built as Rolldown.RolldownOutput[])[0]!.output[0].code;
    },
};

test.each(Object.entries(bundlers))("a bundle by %s has the scripts without a file system", async (_name, bundle) => {
    const sent = (clusters: typeof CLUSTERS): unknown =>
        Object.values(clusters).map(({ setup }) => setup({ hosts: 3 }, []));
    const bundled = runInNewContext(`${await bundle()}; registry.CLUSTERS`, { TextEncoder, TextDecoder });
    expect(sent(bundled)).toEqual(sent(CLUSTERS));
});
