/** What `class` prints when it has started. */
import { renderUnicodeCompact } from "uqr";
import type { ClassOptions, RunningClass } from "../../../classroom/server/start";
import { boardLink, joinLink } from "../../../classroom/api/codes";
import { wslAdvice } from "../../../shared/node/wsl";

type Announced = Omit<RunningClass, "close" | "classes">;

/** Over plain http the secret must not cross the network. With a certificate, the link needs a name that it covers. */
export const instructorLink = ({ url, addresses, secret }: Announced): string =>
    boardLink(addresses.find(address => address.startsWith("https:")) ?? url, secret);

/** `colours`: draw white on black whatever the terminal's theme; an inverted code defeats some scanners. */
function qrCode(text: string, colours: boolean): string[] {
    const lines = renderUnicodeCompact(text, { border: 2 }).split("\n");
    return colours ? lines.map(line => `\x1b[97;40m${line}\x1b[0m`) : lines;
}

const isLocal = (address: string): boolean => /^(localhost|127\.[\d.]+|\[::1\])$/.test(new URL(address).hostname);

export function verificationNotes({
    verifier,
    countsUnverified,
}: Pick<ClassOptions, "verifier" | "countsUnverified">): string[] {
    if (countsUnverified)
        return ["Challenges are not verified. Outside exams they count as students' browsers report them."];
    if (verifier) return [];
    return [
        "This server cannot replay challenges, so their marks are held until you accept them on the board.",
        "With --no-verify they count as students' browsers report them.",
    ];
}

export function announcement(
    running: Announced,
    data: string,
    colours: boolean,
    notes: readonly string[] = [],
): string {
    const { title, joinCode, students, roster } = running;
    const [address = running.url, ...others] = running.addresses;
    const joined = roster > 0 ? `${students} joined, ${roster} on the roster` : `${students} joined`;
    const lines = [
        `${title} (${joined})`,
        "",
        ...qrCode(joinLink(address, joinCode), colours),
        "",
        `Students open   ${address}`,
        ...others.map(other => `           or   ${other}`),
        `Join code       ${joinCode}${running.isOpen ? "" : "   (joining is closed; open it on the board)"}`,
        "",
        `Your board      ${instructorLink(running)}`,
        "                Keep this link secret, and this window off the projector.",
        "",
        `The class is saved in ${data}`,
        ...(isLocal(address)
            ? ["Other computers cannot reach this address. Check the network, and --host.", ...wslAdvice(address)]
            : []),
        ...(address.startsWith("http:") ? ["Plain http is not encrypted; --help says what that means."] : []),
        ...notes,
        "Press Ctrl-C to stop.",
    ];
    return `\n${lines.map(line => line && `  ${line}`).join("\n")}\n`;
}
