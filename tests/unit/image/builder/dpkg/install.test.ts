import { describe, expect, test } from "vitest";
import { checkDependencies } from "../../../../../src/image/builder/dpkg/check";
import { holdPackages, readStatus } from "../../../../../src/image/builder/dpkg/database";
import { writeDebconf } from "../../../../../src/image/builder/dpkg/debconf";
import { divert } from "../../../../../src/image/builder/dpkg/diversions";
import { nothing } from "../../../../../src/image/builder/dpkg/effect";
import { installPackages } from "../../../../../src/image/builder/dpkg/install";
import { dropPackages, installWithout } from "../../../../../src/image/builder/dpkg/remove";
import { Tree } from "../../../../../src/image/builder/tree/tree";
import { deb, snippet, targetOf } from "./packages";

function installed(...args: Parameters<typeof installPackages> extends [Tree, ...infer Rest] ? Rest : never): Tree {
    const tree = new Tree();
    installPackages(tree, ...args);
    return tree;
}

const editor = (name: string, priority: number) =>
    deb(name, {
        files: { [`/usr/bin/${name}`]: "" },
        control: {
            postinst: snippet(
                "dh_installalternatives",
                `update-alternatives --install /usr/bin/editor editor /usr/bin/${name} ${priority} \\\n --slave /man/editor editor.1 /man/${name}`,
            ),
        },
    });

const service = deb("server", {
    files: {
        "/lib/systemd/system/server.service": "[Install]\nWantedBy=multi-user.target\n",
        "/etc/init.d/server": "# Default-Start: 2 3\n# Default-Stop: 0\n",
    },
    control: {
        postinst:
            snippet("dh_installsystemd", "deb-systemd-helper update-state 'server.service'") +
            snippet("dh_installinit", "update-rc.d server defaults >/dev/null"),
        triggers: "interest-noawait /usr/lib/server\n",
    },
});
const WANTED = "/etc/systemd/system/multi-user.target.wants/server.service";

describe("installing", () => {
    test("dpkg's records have the fields in its order, the hashes of conffiles, and the architecture where it counts", () => {
        const fields = "Description: short\n long\nMulti-Arch: same\nEssential: no\n";
        const control = { conffiles: "/etc/a\nremove-on-upgrade /etc/old\n" };
        const tree = installed([deb("liba", { fields, files: { "/etc/a": "" }, control })]);
        expect(tree.text("/var/lib/dpkg/status")).toBe(
            "Package: liba\nStatus: install ok installed\nArchitecture: i386\nMulti-Arch: same\nVersion: 1\nConffiles:\n" +
                " /etc/a d41d8cd98f00b204e9800998ecf8427e\n /etc/old newconffile remove-on-upgrade\nDescription: short\n long\n\n",
        );
        expect(tree.text("/var/lib/dpkg/info/liba:i386.list")).toBe("/.\n/etc\n/etc/a\n");
    });

    test("excluded files are listed but not unpacked, and the last rule that fits decides", () => {
        const tree = new Tree();
        tree.write("/etc/dpkg/dpkg.cfg.d/x", "path-exclude=/doc/*\npath-include=/doc/*/copyright\n");
        installPackages(tree, [deb("a", { files: { "/doc/a/copyright": "", "/doc/a/more/news": "" } })]);
        expect([...tree.walk("/doc")].map(([path]) => path)).toEqual(["/doc/a", "/doc/a/copyright", "/doc/a/more"]);
        expect(tree.text("/var/lib/dpkg/info/a.list")).toContain("/doc/a/more/news\n");
    });

    test("a link to a folder stays a link, and a folder stays a folder", () => {
        const tree = installed([
            deb("a", { files: { "/usr/bin/a": "", "/bin": "-> usr/bin" } }),
            deb("b", { files: { "/bin/b": "" } }),
            deb("c", { files: { "/usr/bin": "-> elsewhere" } }),
        ]);
        expect(tree.list("/usr/bin")).toEqual(["a", "b"]);
    });

    test("a diversion moves the files of other packages only", () => {
        const tree = installed([deb("a", { files: { "/x": "a" } }), deb("b", { files: { "/x": "b" } })], {
            a: { preinst: root => divert(root, "/x", "/x.other", "a") },
        });
        expect([tree.text("/x"), tree.text("/x.other")]).toEqual(["a", "b"]);
    });

    test("effects run once, after those of the package's dependencies, even virtual ones", () => {
        const order: string[] = [];
        const note = (_: Tree, { name }: { name: string }) => void order.push(name);
        const debs = [deb("a", { fields: "Depends: v (>= 1)" }), deb("b", { fields: "Provides: v (= 1)\nDepends: a" })];
        installPackages(installed(debs, { a: note, b: note }), debs, { a: note, b: note });
        expect(order).toEqual(["b", "a"]);
    });

    test.each([
        ["postinst", "#!/bin/sh\nadduser someone\n"],
        ["preinst", "#!/bin/sh\nadduser someone\n"],
        ["postinst", snippet("dh_unheard_of", "adduser someone")],
    ])("a %s without a declared effect is refused, and any with one is accepted", (name, script) => {
        const [tree, debs] = [new Tree(), [deb("new", { files: { "/new": "" }, control: { [name]: script } })]];
        expect(() => installPackages(tree, debs)).toThrow("these Debian packages do: new 1.");
        expect(tree.list("/")).toEqual([]);
        expect(installed(debs, { new: nothing }).has("/new")).toBe(true);
    });

    test("the alternative with the highest priority wins, without the slaves that have no file", () => {
        const tree = installed([editor("nano2", 40), editor("vi2", 15)]);
        expect(tree.resolve("/usr/bin/editor")).toBe("/usr/bin/nano2");
        expect(tree.list("/etc/alternatives")).toEqual(["editor"]);
        expect(tree.text("/var/lib/dpkg/alternatives/editor")).toBe(
            "auto\n/usr/bin/editor\neditor.1\n/man/editor\n\n/usr/bin/nano2\n40\n/man/nano2\n/usr/bin/vi2\n15\n/man/vi2\n\n",
        );
    });

    test("an alternative whose arguments need a shell is refused", () => {
        const postinst = snippet("dh_installalternatives", "update-alternatives --install /bin/$x $x /bin/y 1");
        expect(() => installed([deb("a", { control: { postinst } })])).toThrow("only a shell");
    });

    test("services are enabled", () => {
        const tree = installed([service]);
        expect(targetOf(tree, WANTED)).toBe("/lib/systemd/system/server.service");
        expect(tree.glob("/etc/rc*.d/*").join(" ")).toBe(
            "/etc/rc0.d/K01server /etc/rc2.d/S01server /etc/rc3.d/S01server",
        );
        expect(tree.text("/var/lib/dpkg/triggers/File")).toBe("/usr/lib/server server/noawait\n");
    });

    test("a missing dependency is named", () => {
        const a = deb("a", { fields: "Depends: b:any | c\nPre-Depends: d (>= 2)" });
        expect(() => checkDependencies(installed([a, deb("c")]))).toThrow("installed: a needs d (>= 2).");
        expect(() => checkDependencies(installed([a, deb("b"), deb("d")]))).not.toThrow();
    });

    test("packages can be held", () => {
        const tree = installed([deb("a"), deb("b")]);
        holdPackages(tree, /^b/);
        expect([...readStatus(tree).values()].map(one => one.get("Status"))).toEqual([
            "install ok installed",
            "hold ok installed",
        ]);
    });

    test("debconf gets the questions without translations, and asks nobody", () => {
        const templates =
            "Template: debconf/frontend\nType: select\nDescription: Which?\n One\n line.\n .\n Two.\nDescription-de.UTF-8: Welches?\n";
        const tree = installed([deb("debconf", { control: { templates } })]);
        writeDebconf(tree);
        expect(tree.text("/var/cache/debconf/config.dat")).toContain("Value: Noninteractive\nOwners: debconf\n");
        expect(tree.text("/var/cache/debconf/templates.dat")).toBe(
            "Name: debconf/frontend\nDescription: Which?\nExtended_description: One line.\\n\\nTwo.\nType: select\nOwners: debconf/frontend\n\n",
        );
    });
});

describe("dropping", () => {
    test("it removes the package's files and records, but nothing of others", () => {
        const tree = installed([
            deb("python3", { files: { "/shared/a": "", "/own/a": "", "/used/a": "" } }),
            deb("python3.13", { files: { "/shared/b": "" } }),
        ]);
        tree.write("/used/later", "");
        dropPackages(tree, ["python3"]);
        expect(tree.glob("/*/*").filter(path => !/^\/(etc|var)/.test(path))).toEqual(["/shared/b", "/used/later"]);
        expect(tree.has("/own")).toBe(false);
        expect(tree.list("/var/lib/dpkg/info")).toEqual(["python3.13.list"]);
    });

    test("the next alternative takes over, and the last takes the link with it", () => {
        const tree = installed([editor("nano2", 40), editor("vi2", 15)]);
        dropPackages(tree, ["nano2"]);
        expect(tree.resolve("/usr/bin/editor")).toBe("/usr/bin/vi2");
        dropPackages(tree, ["vi2"]);
        expect([tree.has("/usr/bin/editor"), tree.list("/var/lib/dpkg/alternatives")]).toEqual([false, []]);
    });

    test("a service's links and triggers go too", () => {
        const tree = installed([service]);
        dropPackages(tree, ["server"]);
        expect([tree.has(WANTED), tree.glob("/etc/rc*.d/*"), tree.list("/var/lib/dpkg/triggers")]).toEqual([
            false,
            [],
            [],
        ]);
    });

    test("a package that is left out needs no declared effect, and only the dependencies that it met are struck", () => {
        const tree = new Tree();
        const a = deb("a", { fields: "Pre-Depends: gone\nDepends: gone (>= 1) | absent, gone | b, b" });
        installWithout(tree, [a, deb("b"), deb("gone", { control: { postinst: "reboot" } })], ["gone"]);
        const fields = readStatus(tree).get("a")!;
        expect([fields.get("Pre-Depends"), fields.get("Depends")]).toEqual([undefined, "gone | b, b"]);
    });
});
