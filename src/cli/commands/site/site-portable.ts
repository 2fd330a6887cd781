/** `site --portable` */
import { join } from "node:path";
import { callerPath } from "../../../shared/node/caller-path";
import { usage } from "../../../shared/node/usage";
import { megabytes } from "../../../image/builder/stage-runner/reporter";
import { pinnedRuntime } from "../../../hosting/portable/runtimes/pinned";
import { DEFAULT_SYSTEMS, pins, systems, type System } from "../../../hosting/portable/runtimes/pins";
import type { Runtime } from "../../../hosting/portable/runtimes/runtime";
import { describeArchive, suppliedRuntime } from "../../../hosting/portable/runtimes/supplied";
import { isPortable, writePortable } from "../../../hosting/portable/write-portable";

export const PORTABLE_MAIN = join(import.meta.dirname, "../../portable-main.ts");

export const portableOptions = {
    portable: { type: "boolean" },
    systems: { type: "string" },
    runtime: { type: "string", multiple: true },
} as const;

export const portableHelp = `  --portable        add a server, start files and Node.js (about 110 MB a system), so that the folder serves a room with a double
                    click. Node.js is fetched once, with micromamba or npm, and checked against a pinned hash
  --systems LIST    with --portable: the systems that get Node.js, or "none" (default ${DEFAULT_SYSTEMS.join(",")};
                    there is also linux-arm64). On others, the start files use an installed Node.js
  --runtime FILE    with --portable: take Node.js from this .zip or .tar.gz of nodejs.org, with the SHASUMS256.txt of its release
                    beside it; may be repeated`;

interface Asked {
    portable?: boolean | undefined;
    systems?: string | undefined;
    runtime?: string[] | undefined;
}

/**
 * Gets the runtimes, so that a failure comes before the site is touched. Resolves to what completes the written site and
 * returns the lines to print. The server of a folder that is portable already is updated with its page.
 */
export async function preparePortable(asked: Asked): Promise<(out: string) => Promise<string[]>> {
    if (!asked.portable && (asked.systems ?? asked.runtime) !== undefined)
        throw usage("site", "--systems and --runtime go with --portable");
    const wanted = asked.portable ? chosenSystems(asked.systems) : [];
    const runtimes = new Map<System, Runtime>();
    for (const file of (asked.runtime ?? []).map(callerPath)) {
        const { system } = describeArchive(file);
        if (runtimes.has(system)) throw usage("site", `--runtime names two archives for ${system}`);
        runtimes.set(system, await suppliedRuntime(file));
    }
    for (const system of wanted)
        if (!runtimes.has(system)) runtimes.set(system, await pinnedRuntime(pins[system], console.error));
    return async out => {
        if (!asked.portable && !isPortable(out)) return [];
        await writePortable(out, PORTABLE_MAIN, runtimes);
        return [
            "\nThe folder also serves itself.",
            ...[...runtimes].map(
                ([system, { version, executable, origin }]) =>
                    `  ${system.padEnd(12)} Node.js ${version}, ${megabytes(executable.byteLength)}, from ${origin}`,
            ),
            "To serve a room, double-click start-windows.cmd, start-macos.command or start-linux.sh in the folder.",
            "Leave them and portable/ out of an upload to a web host.",
        ];
    };
}

function chosenSystems(list: string | undefined): readonly System[] {
    if (list === undefined) return DEFAULT_SYSTEMS;
    if (list === "none") return [];
    return list.split(",").map(name => {
        const system = systems.find(one => one === name.trim());
        if (!system) throw usage("site", `there is no system "${name}"; choose from ${systems.join(", ")}, or none`);
        return system;
    });
}
