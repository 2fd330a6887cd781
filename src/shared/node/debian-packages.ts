/** Programs of the host, and the Debian packages that contain them. */
import { execFile, spawnSync } from "node:child_process";
import { promisify } from "node:util";
import { DrydockError } from "../errors";
import { findProgram } from "./build-host.mjs";

export { findProgram };

const adviceFor = (packages: readonly string[]): string =>
    `Install them (apt-get install -y ${packages.join(" ")}, as root) and run this again.`;

const installFailed = (packages: readonly string[], why = ""): DrydockError =>
    new DrydockError(
        "host.install-failed",
        `apt-get could not install: ${packages.join(", ")}.\n${why}`.trim(),
        adviceFor(packages),
    );

/** The command lines that install them, as root or with sudo. Throws "host.no-apt" or "host.not-root". */
export function aptCommands(packages: readonly string[]): { update: string[]; install: string[] } {
    if (!findProgram("apt-get"))
        throw new DrydockError(
            "host.no-apt",
            `Missing packages: ${packages.join(", ")}.`,
            "These are names of Debian packages. Install their equivalents with your package manager, or take the image of a published site: npm run drydock -- image use FOLDER|URL",
        );
    const proxies = Object.keys(process.env).filter(name => /_proxy$/i.test(name));
    const preserve = proxies.length > 0 ? [`--preserve-env=${proxies.join(",")}`] : [];
    const sudo = process.getuid?.() === 0 ? [] : findProgram("sudo") ? ["sudo", ...preserve] : undefined;
    if (!sudo)
        throw new DrydockError("host.not-root", `Missing packages: ${packages.join(", ")}.`, adviceFor(packages));
    const apt = [
        ...sudo,
        "env",
        "DEBIAN_FRONTEND=noninteractive",
        "apt-get",
        "-qq",
        "-o=Dpkg::Use-Pty=0",
        // seconds; a freshly started Ubuntu is often busy with its automatic updates
        "-o=DPkg::Lock::Timeout=300",
    ];
    return { update: [...apt, "update"], install: [...apt, "install", "-y", "--no-install-recommends", ...packages] };
}

/** Throws as `aptCommands` does, and "host.install-failed", each naming what is missing. */
export function installDebianPackages(packages: string[]): void {
    if (packages.length === 0) return;
    const { update, install } = aptCommands(packages);
    console.error(`Installing from Debian: ${packages.join(" ")}`);
    const succeeds = ([program, ...argv]: string[]): boolean =>
        spawnSync(program!, argv, { stdio: ["ignore", "ignore", "inherit"] }).status === 0;
    succeeds(update); // an unreachable repository of the host may not matter; if it does, the install says so
    if (!succeeds(install)) throw installFailed(packages);
}

/** The same for a process that serves meanwhile. What apt prints shows only as the reason of a failure. */
export async function installWhileServing(packages: readonly string[]): Promise<void> {
    const { update, install } = aptCommands(packages);
    console.error(`Installing from Debian: ${packages.join(" ")}`);
    const run = ([program, ...argv]: string[]): Promise<unknown> => {
        const running = promisify(execFile)(program!, argv, { maxBuffer: Infinity });
        running.child.stdin?.end();
        return running;
    };
    await run(update).catch(() => undefined); // as above
    await run(install).catch(({ stderr }: { stderr?: string }) => {
        throw installFailed(packages, stderr);
    });
}
