/**
 * This computer with only the programs that the README asks for, and without root. A short PATH would not do, because
 * Drydock also looks in the usual folders. So a mount namespace replaces those, which needs root.
 */
import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, realpathSync, symlinkSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { findProgram } from "../../src/shared/node/debian-packages";
import { plainEnvironment, unprivileged } from "./programs";

const PROGRAMS = [
    ...["node", "npm", "go", "python3"],
    // npm starts through env, and runs scripts with sh
    ...["sh", "env"],
    // apt asks dpkg for the architectures
    ...["apt-get", "apt-cache", "apt-config", "dpkg"],
];

/** /usr/bin comes last, since mount is in it. */
const FOLDERS = ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin"].filter(folder => existsSync(folder));

export interface BareComputer {
    /** The command line that runs `argv` there, as the user nobody. */
    command(argv: string[]): string[];
    /** With an empty home, so with empty caches. */
    env: NodeJS.ProcessEnv;
}

/** Debian's Python, since a version manager keeps its own in a home folder that other users cannot enter. */
const hostProgram = (name: string): string =>
    realpathSync(name === "python3" ? "/usr/bin/python3" : name === "node" ? process.execPath : findProgram(name)!);

const setting = (program: string, ...argv: string[]): string =>
    execFileSync(program, argv, { encoding: "utf8" }).trim();

/** `work`: a folder that everybody can read. It gets the programs and the user's home. */
export function bareComputer(work: string): BareComputer {
    const [bin, empty, home, setpriv] = [
        join(work, "bin"),
        join(work, "empty"),
        join(work, "home"),
        join(work, "setpriv"),
    ];
    for (const folder of [bin, empty, join(home, "tmp")]) mkdirSync(folder, { recursive: true });
    for (const name of PROGRAMS) {
        const program = hostProgram(name);
        if (FOLDERS.includes(dirname(program))) copyFileSync(program, join(bin, name));
        else symlinkSync(program, join(bin, name));
    }
    copyFileSync(hostProgram("setpriv"), setpriv);
    giveToNobody(home);
    const binds = FOLDERS.map(folder => `mount --bind "${folder === "/usr/bin" ? "$1" : "$2"}" ${folder}`);
    const script = [...binds, "shift 2", 'exec "$@"'].join(" && ");
    const inherited = Object.entries(plainEnvironment()).filter(
        ([name]) => !/^(XDG_|SUDO_|GO(PATH|CACHE|MODCACHE|ENV)$|PIP_CACHE_DIR$|npm_|DRYDOCK_(?!DEBIAN_))/.test(name),
    );
    return {
        command: argv => [
            ...[hostProgram("unshare"), "--mount", "sh", "-c", script, "sh", bin, empty],
            ...[setpriv, ...unprivileged(argv).slice(1)],
        ],
        env: {
            ...Object.fromEntries(inherited),
            PATH: ["/usr/bin", "/usr/sbin"].join(delimiter),
            HOME: home,
            TMPDIR: join(home, "tmp"),
            // where this user's clients download from, which the new home does not say
            npm_config_registry: setting("npm", "config", "get", "registry"),
            GOPROXY: setting(hostProgram("go"), "env", "GOPROXY"),
            GOSUMDB: setting(hostProgram("go"), "env", "GOSUMDB"),
        },
    };
}

export const giveToNobody = (folder: string): void => void execFileSync("chown", ["-hR", "65534:65534", folder]);
