// @module-tag slow
// @debian mmdebstrap
/** The builder runs no maintainer script. This proves that it installs the pinned packages as Debian's own tools do. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { addUser } from "../../../../../src/image/builder/dpkg/accounts";
import { readStatus } from "../../../../../src/image/builder/dpkg/database";
import type { Effects } from "../../../../../src/image/builder/dpkg/effect";
import { installPackages } from "../../../../../src/image/builder/dpkg/install";
import { dropPackages, installWithout } from "../../../../../src/image/builder/dpkg/remove";
import { readDeb, type Deb } from "../../../../../src/image/builder/formats/deb-file";
import { openDebian } from "../../../../../src/image/builder/pins/archive/open";
import { epochOf } from "../../../../../src/image/builder/pins/lock";
import { readPins } from "../../../../../src/image/builder/pins/pins";
import { recipes } from "../../../../../src/image/builder/recipes/list";
import { createReporter } from "../../../../../src/image/builder/stage-runner/reporter";
import { trustStage } from "../../../../../src/image/builder/stages/certificates/trust";
import { debianRootStage } from "../../../../../src/image/builder/stages/debian-root";
import type { Inputs } from "../../../../../src/image/builder/stages/inputs";
import { addHostFiles } from "../../../../../src/image/builder/tree/host-files";
import { loadTree } from "../../../../../src/image/builder/tree/tar";
import type { Tree } from "../../../../../src/image/builder/tree/tree";
import { root } from "../../../../../src/shared/node/project";
import { inChroot, INSTALL, mmdebstrap, purge } from "./debian-tools";
import { differences } from "./differences";
import { recipeFiles } from "../../../../suites/recipe-files";

vi.setConfig({ testTimeout: 1200_000, hookTimeout: 1200_000 });

const BUILDER = join(root, "src/image/builder");
const OPTIONS = "/etc/dpkg/dpkg.cfg.d/sandbox";
const KEYRING = "/usr/share/keyrings/debian.lab.asc";

/** What remains of the packages that an image leaves out when apt installs and purges them. */
const LEFT_BEHIND: Readonly<Record<string, readonly string[]>> = {
    adminer: ["/var/lib/php/modules/*/apache2"],
    "php-fpm": ["/var/lib/php/modules/*/fpm"],
    // postgresql-common makes a cluster of its own, and links the manual pages
    postgres: [
        ...["/etc/postgresql", "/var/lib/postgresql", "/var/log/postgresql", "/var/lib/dpkg/statoverride"],
        ...["/usr/share/man/*", "/etc/alternatives/*.gz", "/var/lib/dpkg/alternatives/psql.1.gz"],
    ],
};

const folder = mkdtempSync(join(tmpdir(), "drydock-same-as-dpkg-"));
afterAll(() => rmSync(folder, { recursive: true }));

const { lock, wishes } = await readPins();
const epoch = Number(epochOf(lock));
const debian = openDebian({ lock, log: join(folder, "log") });
const readDebs = (files: readonly string[]): Promise<Deb[]> => Promise.all(files.map(file => readDeb(file)));

const recipeOf = (name: string): string => join(root, [name, name.replace(/-fpm$/, "")].flatMap(recipeFiles)[0]!);

/** The images whose recipe installs packages. The others only take files out of theirs. */
const installing = Object.keys(lock.debian.images).filter(
    name => name in recipes && /\binstall(Packages|Without)\(/.test(readFileSync(recipeOf(name), "utf8")),
);

async function allEffects(): Promise<Effects> {
    const files = readdirSync(join(BUILDER, "dpkg/effects")).map(name => join(BUILDER, "dpkg/effects", name));
    const modules = await Promise.all(files.map(file => import(file) as Promise<Record<string, Effects>>));
    const tables = modules.flatMap(module => Object.entries(module).filter(([name]) => name.endsWith("Effects")));
    return Object.fromEntries(tables.flatMap(([, effects]) => Object.entries(effects)));
}

describe.runIf(process.getuid?.() === 0 && process.arch === "x64")("as root", () => {
    const roots = {} as Record<"base" | "guest", Tree>;
    beforeAll(async () => {
        const workshop = { report: createReporter(process.stderr), signal: new AbortController().signal };
        const inputs: Inputs = { workshop, lock, wishes, debian: () => Promise.resolve(debian) };
        const trust = trustStage(inputs);
        const base = await debianRootStage(inputs, trust, "base-root", lock.debian.base);
        const guest = await debianRootStage(inputs, trust, "guest-root", lock.debian.guest, base);
        roots.base = await loadTree(join(await base.make(), "root.tar"));
        roots.guest = await loadTree(join(await guest.make(), "root.tar"));
    });

    test.each(["base", "guest"] as const)("the %s root is what mmdebstrap makes", async name => {
        const ours = roots[name];
        const theirs = await mmdebstrap(await debian.files(lock.debian[name]), ours.text(OPTIONS), epoch);
        await addHostFiles(theirs, join(root, "vm-images/debian"), "/");
        theirs.copy(KEYRING, KEYRING, ours);
        expect(differences(ours, theirs)).toEqual([]);
    });

    test.each(["base", "guest"] as const)("dpkg, apt and debconf find the %s root in order", async name => {
        const script = `dpkg --audit
            dpkg --verify | grep -Ev '^missing +/usr/share/(doc|man|info|locale|lintian|bash-completion)/' || true
            apt-get -qq check
            echo get debconf/frontend | debconf-communicate
            dpkg-reconfigure libpam-runtime
            perl -e 'print "the loader finds its libraries"'`;
        const { output, tree } = await inChroot(roots[name], [], script, epoch);
        expect(output).toBe("0 Noninteractive\nthe loader finds its libraries");
        expect(differences(roots[name], tree)).toEqual([]);
    });

    test("dropping packages is like purging them", async () => {
        const names = ["docker.io", "containerd", "nano", "less", "procps", "libproc2-0", "iptables", "libtirpc3t64"];
        const ours = roots.guest.clone();
        dropPackages(ours, names);
        const { tree: theirs } = await inChroot(roots.guest, [], purge(names), epoch);
        expect([...readStatus(ours).keys()]).toEqual([...readStatus(theirs).keys()]);
        // dpkg leaves the others' dependencies as they are, so apt checks that part
        theirs.copy("/var/lib/dpkg/status", "/var/lib/dpkg/status", ours);
        expect(differences(ours, theirs)).toEqual([]);
        expect((await inChroot(ours, [], "apt-get -qq check", epoch)).output).toBe("");
    });

    test.each(installing)("the packages of %s are installed as apt installs them", async name => {
        const { LEFT_OUT = [] } = (await import(recipeOf(name))) as {
            LEFT_OUT?: string[];
        };
        const files = await debian.files(lock.debian.images[name]!);
        const script = LEFT_OUT.length > 0 ? `${INSTALL}; ${purge(LEFT_OUT)}` : INSTALL;
        const ours = roots.base.clone();
        // as its recipe does; otherwise a package that is left out would
        if (name === "postgres") addUser(ours, name, { system: true, id: 999, home: "/var/lib/postgresql" });
        const { tree: theirs } = await inChroot(ours, files, script, epoch);
        if (LEFT_OUT.length === 0) installPackages(ours, await readDebs(files), await allEffects());
        else {
            installWithout(ours, await readDebs(files), LEFT_OUT, await allEffects());
            dropPackages(theirs, LEFT_OUT); // only to strike them from the others' dependencies
        }
        for (const tree of [ours, theirs]) tree.remove(...(LEFT_BEHIND[name] ?? []));
        expect(differences(ours, theirs)).toEqual([]);
    });
});
