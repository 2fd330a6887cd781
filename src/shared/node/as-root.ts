/** Runs the image builder as root on behalf of an ordinary user, and gives that user what it built. */
import { existsSync } from "node:fs";
import { lchown, lstat, readdir } from "node:fs/promises";
import { homedir } from "node:os";
import { delimiter, dirname, join, resolve, sep } from "node:path";
import { DrydockError } from "../errors";
import { accountOf, invokingUser, type Account } from "./account";
import { cacheFolder } from "./cache";
import { findProgram } from "./debian-packages";

/** Variables that configure Drydock, the package clients, proxies and certificates. sudo drops all others. */
const PRESERVED = [
    /^(DRYDOCK|PIP|SSL_CERT)_/,
    /^npm_(config_|token$)/i,
    /_proxy$/i,
    /^GO(NO)?(PROXY|SUMDB)$/,
    /^GO(PRIVATE|INSECURE|AUTH|FLAGS|TOOLCHAIN|ENV|ROOT)$/,
    /^(NODE_EXTRA_CA_CERTS|REQUESTS_CA_BUNDLE|CURL_CA_BUNDLE|APT_CONFIG|NETRC|INIT_CWD|NO_COLOR)$/,
];

/**
 * The command line that runs `argv` as root: `argv` itself for root, otherwise with sudo, which may prompt on the
 * terminal. The process reads this user's configuration and builds into this user's cache, but has root's home, so its
 * tools write nothing into the user's. The user may not be allowed to signal it: have it exit when its standard input
 * closes. Throws "image.needs-root" if there is no sudo; `subject` begins its message.
 */
export function asRoot(argv: string[], subject = "This build"): string[] {
    if (process.getuid?.() === 0) return argv;
    const sudo = findProgram("sudo");
    if (!sudo)
        throw new DrydockError(
            "image.needs-root",
            `${subject} needs root, and this computer has no sudo.`,
            `Install sudo, or run the same command as root with DRYDOCK_CACHE=${resolve(cacheFolder())} and then give that folder to your user (chown -R). Or take the image of a published site: npm run drydock -- image use FOLDER|URL`,
        );
    const settings = builderSettings();
    // by name, because a value may hold a password and everybody can read a command line
    const preserved = Object.keys(process.env).filter(
        name => PRESERVED.some(pattern => pattern.test(name)) && !(name in settings || name.toLowerCase() in settings),
    );
    return [
        sudo,
        ...(preserved.length > 0 ? [`--preserve-env=${preserved.join(",")}`] : []),
        "--",
        "env",
        ...Object.entries(settings).map(([name, value]) => `${name}=${value}`),
        ...argv,
    ];
}

function builderSettings(): Record<string, string> {
    const home = homedir();
    const config = process.env.XDG_CONFIG_HOME || join(home, ".config");
    const rootHome = accountOf(0)?.home ?? "/root";
    const userFiles = {
        npm_config_userconfig: [join(home, ".npmrc")],
        PIP_CONFIG_FILE: [join(config, "pip/pip.conf"), join(home, ".pip/pip.conf")],
        GOENV: [join(config, "go/env")],
        NETRC: [join(home, ".netrc")],
        PYTHONUSERBASE: [join(home, ".local")],
    };
    const settings: Record<string, string> = {
        DRYDOCK_CACHE: resolve(cacheFolder()),
        HOME: rootHome,
        // the npm beside this Node comes first: a version manager's shim needs the user's home
        PATH: [
            ...(dirname(process.execPath) === "/usr/bin" ? [] : [dirname(process.execPath)]),
            ...(process.env.PATH ? [process.env.PATH] : []),
            "/usr/sbin:/usr/bin:/sbin:/bin",
        ].join(delimiter),
        // set explicitly, because the user's configuration files may name folders in the user's home
        npm_config_cache: join(rootHome, ".npm"),
        PIP_CACHE_DIR: join(rootHome, ".cache/pip"),
        GOPATH: join(rootHome, "go"),
        GOMODCACHE: join(rootHome, "go/pkg/mod"),
        GOCACHE: join(rootHome, ".cache/go-build"),
        PYTHONDONTWRITEBYTECODE: "1",
    };
    for (const [name, candidates] of Object.entries(userFiles)) {
        const path = process.env[name] ?? process.env[name.toUpperCase()] ?? candidates.find(file => existsSync(file));
        if (path) settings[name] = path;
    }
    return settings;
}

/**
 * Under sudo, gives `path` and everything in it to the invoking user, with the folders that lead to it in the cache.
 * Otherwise, or if `path` does not exist, does nothing. Folders named `*.part` below `path` are left as they are: a
 * running stage may hold a root file system there, whose owners end up in the image.
 */
export async function handBack(path: string): Promise<void> {
    const user = invokingUser();
    if (!user || !existsSync(path)) return;
    const top = resolve(path);
    await giveTree(top, user, (await lstat(top)).dev);
    const cache = resolve(cacheFolder());
    if (top !== cache && !isBelow(top, cache)) return;
    // up to the home, because root may have created ~/.cache too
    for (let at = dirname(top); at === cache || isBelow(at, cache) || isBelow(at, user.home); at = dirname(at))
        if ((await lstat(at)).uid === 0) await lchown(at, user.uid, user.gid);
}

const isBelow = (path: string, folder: string): boolean => path.startsWith(folder + sep);

/** Follows no symbolic link and enters no mount. */
async function giveTree(path: string, user: Account, device: number): Promise<void> {
    try {
        const found = await lstat(path);
        if (found.isDirectory() && found.dev !== device) return;
        if (found.uid !== user.uid) await lchown(path, user.uid, user.gid);
        if (!found.isDirectory()) return;
        for (const entry of await readdir(path, { withFileTypes: true }))
            if (!(entry.isDirectory() && entry.name.endsWith(".part")))
                await giveTree(join(path, entry.name), user, device);
    } catch (thrown) {
        if ((thrown as NodeJS.ErrnoException).code !== "ENOENT") throw thrown; // another build may remove files meanwhile
    }
}
