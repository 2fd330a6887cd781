/** The links that would start a service at boot. Packages' later scripts expect them, although no guest runs an init system. */
import { posix } from "node:path";
import type { Tree } from "../tree/tree";
import { joinLines, readLines } from "./lines";

const UNITS = "/etc/systemd/system";
/** Where deb-systemd-helper records which links it made. */
const STATE = "/var/lib/systemd/deb-systemd-helper-enabled";

/** The links that a unit's section [Install] asks for, each with its target. */
function linksOf(tree: Tree, unit: string): [string, string][] {
    const file = `/lib/systemd/system/${unit}`;
    // deb-systemd-helper records the aliases and the other units first
    const lines = [/^(Alias|Also)=/, /^(Wanted|Required)By=/].flatMap(key =>
        readLines(tree, file).filter(line => key.test(line)),
    );
    return lines.flatMap(line => {
        const [key, value = ""] = line.split("=");
        return (value.match(/\S+/g) ?? []).flatMap((word): [string, string][] => {
            if (key === "Also") return linksOf(tree, word);
            if (key === "Alias") return [[`${UNITS}/${word}`, file]];
            return [[`${UNITS}/${word}.${key === "WantedBy" ? "wants" : "requires"}/${unit}`, file]];
        });
    });
}

/** Like `deb-systemd-helper update-state`. */
export function recordUnit(tree: Tree, unit: string): void {
    tree.write(`${STATE}/${unit}.dsh-also`, joinLines(linksOf(tree, unit).map(([link]) => link)));
}

/** Like `deb-systemd-helper enable`. */
export function enableUnit(tree: Tree, unit: string): void {
    recordUnit(tree, unit);
    for (const [link, target] of linksOf(tree, unit)) {
        tree.symlink(link, target);
        tree.write(link.replace(UNITS, STATE), "");
    }
}

/** Like `deb-systemd-helper disable`. */
export function disableUnit(tree: Tree, unit: string): void {
    for (const link of readLines(tree, `${STATE}/${unit}.dsh-also`))
        for (const path of [link, link.replace(UNITS, STATE)]) {
            tree.unlink(path);
            const folder = posix.dirname(path);
            if (folder !== UNITS && tree.list(folder).length === 0) tree.unlink(folder);
        }
}

/** Like `deb-systemd-helper purge`. */
export function purgeUnit(tree: Tree, unit: string): void {
    disableUnit(tree, unit);
    tree.unlink(`${STATE}/${unit}.dsh-also`);
}

/** Like `update-rc.d NAME defaults`: the script's header names its runlevels. */
export function enableInitScript(tree: Tree, name: string): void {
    const script = tree.text(`/etc/init.d/${name}`);
    for (const [field, prefix] of Object.entries({ Start: "S01", Stop: "K01" }))
        for (const level of new RegExp(`^# Default-${field}:(.*)`, "m").exec(script)?.[1]!.match(/\S+/g) ?? [])
            tree.symlink(`/etc/rc${level}.d/${prefix}${name}`, `../init.d/${name}`);
}

/** Like `update-rc.d NAME disable`. */
export function disableInitScript(tree: Tree, name: string): void {
    for (const path of tree.glob(`/etc/rc*.d/S01${name}`)) tree.move(path, path.replace("/S01", "/K01"));
}

/** Like `update-rc.d NAME remove`. */
export const purgeInitScript = (tree: Tree, name: string): void => tree.remove(`/etc/rc*.d/*01${name}`);
