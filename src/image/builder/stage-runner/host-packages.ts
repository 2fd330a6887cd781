/** What a build needs on the host: Go and pip, and Maven for the data systems. */
import { existsSync } from "node:fs";
import { DrydockError } from "../../../shared/errors";
import { findProgram, installCommand, pipPython, whyNoTools } from "../../../shared/node/build-host.mjs";

export { findProgram as findHostProgram, pipPython };

/** By a program's name, or an absolute path that must exist: the Debian package that contains it. */
type Needs = Readonly<Record<string, string>>;

/** What Go needs to download modules. */
const GO: Needs = { go: "golang-go", "/etc/ssl/certs/ca-certificates.crt": "ca-certificates" };

const missingOf = (needs: Needs): [need: string, debianPackage: string][] =>
    Object.entries(needs).filter(([need]) => (need.startsWith("/") ? !existsSync(need) : !findProgram(need)));

const packagesFor = (needs: Needs): string[] => [...new Set(missingOf(needs).map(([, name]) => name))];

/** Throws "image.tools-missing", with the command that installs Go or pip on this system. */
export function requireTools(): void {
    const why = whyNoTools();
    if (why) throw new DrydockError(why.code, why.message, why.advice);
}

/** The command that starts a Python with pip. Throws "image.no-pip". */
export function requirePip(): string {
    const python = pipPython();
    if (python) return python;
    const command = installCommand(["python3-pip"]);
    throw new DrydockError(
        "image.no-pip",
        "No Python with pip was found.",
        `Install it${command ? `: ${command}` : "."}`,
    );
}

/** The Debian packages that are missing for any build. `agentOnly`: only for the guest agent's native tests. */
export function imageHostPackages(options: { agentOnly?: boolean } = {}): Promise<string[]> {
    if (options.agentOnly) return Promise.resolve(packagesFor(GO));
    const all = packagesFor({ ...GO, mvn: "maven" });
    return Promise.resolve(pipPython() ? all : [...all, "python3-pip"]);
}
