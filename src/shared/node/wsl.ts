/** By default WSL2 is behind NAT, where only the Windows computer itself reaches it. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";

let mode: string | undefined;

function networkingMode(): string {
    // not by the kernel's name, which Docker Desktop's containers share
    if (!existsSync("/run/WSL")) return "none";
    const { status, stdout } = spawnSync("wslinfo", ["--networking-mode"], { encoding: "utf8", timeout: 5_000 });
    return status === 0 ? stdout.trim() : "nat"; // older versions have no wslinfo
}

export const isBehindWslNat = (): boolean => (mode ??= networkingMode()) === "nat";

/** Lines for the terminal; none outside WSL2's NAT. `url`: the server's. */
export function wslAdvice(url: string): string[] {
    if (!isBehindWslNat()) return [];
    const port = new URL(url).port || (url.startsWith("https:") ? "443" : "80");
    return [
        "This is WSL2 behind NAT, which other computers cannot reach. Do one of these:",
        "- Set networkingMode=mirrored under [wsl2] in %UserProfile%\\.wslconfig, and run `wsl --shutdown`.",
        "- Forward the port in an administrator's PowerShell, and give students Windows' address (class --address):",
        `    netsh interface portproxy add v4tov4 listenport=${port} connectport=${port} connectaddress=$((wsl hostname -I).Split()[0])`,
        "- Write a portable folder (site --portable), and start it from Windows.",
        `Windows' firewall must allow port ${port} too.`,
    ];
}
