/** Installs what the tests need on the host. */
import { spawnSync } from "node:child_process";
import { DrydockError } from "../errors";
import { findProgram, installCommand } from "./build-host.mjs";

export { findProgram };

export const isRoot = (): boolean => process.getuid?.() === 0;

/** Root installs them with apt. Anybody else gets "host.not-root" with the command. Also throws "host.install-failed". */
export function installDebianPackages(packages: readonly string[]): void {
    if (packages.length === 0) return;
    const command = installCommand(packages);
    const advice = command ? `Install them, then run this again:\n  ${command}` : "Install them, then run this again.";
    if (!isRoot() || !findProgram("apt-get"))
        throw new DrydockError(
            isRoot() ? "host.no-apt" : "host.not-root",
            `The tests need these packages, by their names in Debian: ${packages.join(", ")}.`,
            advice,
        );
    console.error(`Installing from Debian: ${packages.join(" ")}`);
    // the timeout is in seconds; a freshly started Ubuntu is often busy with its automatic updates
    const apt = (...argv: string[]): number | null =>
        spawnSync("apt-get", ["-qq", "-o=Dpkg::Use-Pty=0", "-o=DPkg::Lock::Timeout=300", ...argv], {
            stdio: ["ignore", "ignore", "inherit"],
            env: { ...process.env, DEBIAN_FRONTEND: "noninteractive" },
        }).status;
    apt("update"); // an unreachable repository of the host may not matter; if it does, the install says so
    if (apt("install", "-y", "--no-install-recommends", ...packages) !== 0)
        throw new DrydockError("host.install-failed", `apt-get could not install: ${packages.join(", ")}.`, advice);
}
