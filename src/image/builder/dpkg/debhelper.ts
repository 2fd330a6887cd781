/** The snippets that debhelper adds to maintainer scripts. They come from templates, so their effects can be read off them. */
import type { Tree } from "../tree/tree";
import { installAlternativesOf } from "./alternatives";
import { enableInitScript, enableUnit, recordUnit } from "./services";

const SNIPPET = /^# Automatically added by (dh_\w+)[^\n]*\n(.*?)^# End automatically added section/gms;

type Snippet = (tree: Tree, text: string) => void;
const ignored: Snippet = () => undefined;

const systemd: Snippet = (tree, text) => {
    const unit = /deb-systemd-helper update-state '([^']+)'/.exec(text)?.[1];
    // the snippet for a unit that is installed disabled asks whether it was installed before
    if (unit) (text.includes("debian-installed") ? recordUnit : enableUnit)(tree, unit);
};

const SNIPPETS: Readonly<Record<string, Snippet>> = {
    dh_installalternatives: installAlternativesOf,
    dh_installsystemd: systemd,
    dh_systemd_enable: systemd,
    dh_installinit(tree, text) {
        const name = /update-rc\.d (\S+) defaults /.exec(text)?.[1];
        if (name && tree.has(`/etc/init.d/${name}`)) enableInitScript(tree, name);
    },
    dh_apparmor(tree, text) {
        const [profile, local] = [...text.matchAll(/APP_PROFILE="([^"]+)"/g)].map(([, path]) => path!);
        if (profile && local && tree.has(profile)) tree.append(local, "");
    },
    dh_usrlocal(tree, text) {
        for (const [path] of text.matchAll(/^\/usr\/local\/\S+/gm)) tree.mkdir(path);
    },
    // for upgrades only
    dh_installdeb: ignored,
    // these call programs that no image has
    dh_icons: ignored,
    dh_installmenu: ignored,
    dh_installtmpfiles: ignored,
    dh_systemd_start: ignored,
    // Python compiles a module when it first imports it
    dh_python3: ignored,
};

/** Applies the snippets that are known. */
export function applySnippets(tree: Tree, script: string): void {
    for (const [, helper, text] of script.matchAll(SNIPPET)) SNIPPETS[helper!]?.(tree, text!);
}

/** Whether the script has any command outside the known snippets. */
export function hasOwnCommands(script: string): boolean {
    return script
        .replace(SNIPPET, (whole, helper: string) => (helper in SNIPPETS ? "" : whole))
        .split("\n")
        .some(line => !/^\s*(#.*|set -\w+|exit 0)?\s*$/.test(line));
}
