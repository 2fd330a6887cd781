/** Asks the host's own clients where they get their packages. Nothing here reads a token. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { devNull, homedir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { strFromU8, unzipSync } from "fflate";
import { DomUtils, parseDocument } from "htmlparser2";
import { findMirrors } from "../../image/builder/pins/mirrors";
import { findHostProgram, requirePip } from "../../image/builder/stage-runner/host-packages";
import type { OtherRegistry } from "../../sandbox/internet/mirror/mirror";
import type { Kind, Upstream } from "./upstream";

/** Each rejects if its client is not installed or names no upstream. `url` is as configured: it may have credentials, or be no address. */
export type HostClients = Record<Exclude<Kind, OtherRegistry | "alpine" | "ubuntu">, () => Promise<Upstream>>;

/** Milliseconds. */
const PATIENCE = 30_000;

/** In the home folder: the settings of a project that happens to be the current folder are not the host's. */
async function ask(program: string, ...argv: string[]): Promise<string> {
    // on Windows, npm and mvn are batch files
    const shell = process.platform === "win32" && (program === "npm" || program === "mvn");
    return (await promisify(execFile)(program, argv, { cwd: homedir(), timeout: PATIENCE, shell })).stdout;
}

/** `pip config` shows neither the default nor which of several sections wins. */
const PIP = `
import json
from pip._internal.commands import create_command
from pip._internal.models.index import PyPI
url = create_command("install").parse_args([])[0].index_url
public = url.rstrip("/") == PyPI.simple_url
print(json.dumps({"url": url, "origins": ["https://" + PyPI.file_storage_domain] if public else []}))`;

export const hostClients: HostClients = {
    async npm() {
        const settings = JSON.parse(await ask("npm", "config", "list", "--json")) as Record<string, unknown>;
        return {
            url: typeof settings.registry === "string" ? settings.registry : "",
            private: Object.keys(settings).flatMap(key => /^(@.+):registry$/.exec(key.toLowerCase())?.[1] ?? []),
        };
    },

    pypi: async () => JSON.parse(await ask(requirePip(), "-c", PIP)) as Upstream,

    async go() {
        const names = ["GOPROXY", "GOSUMDB", "GOPRIVATE", "GONOPROXY", "GONOSUMDB"];
        const go = findHostProgram("go") ?? "go";
        const settings = await ask(go, "env", ...names);
        const [proxies = "", database = "", ...patterns] = settings.split(/\r?\n/);
        const [key = "", address] = database.split(" ");
        const name = key.replace(/\+.*/, "");
        const url = firstProxy(proxies);
        return {
            url,
            ...(url === (await defaultProxy(go)) && { redirectsArchives: true }),
            private: patterns.flatMap(list => list.split(",").map(one => one.trim())).filter(one => one !== ""),
            checksums: name === "off" ? undefined : { name, url: (address ?? `https://${name}`).replace(/\/?$/, "/") },
        };
    },

    async maven() {
        const home = /^Maven home: (.+)$/m.exec(await ask("mvn", "--batch-mode", "--version"))?.[1]?.trim() ?? "";
        for (const file of [join(homedir(), ".m2/settings.xml"), join(home, "conf/settings.xml")]) {
            const url = existsSync(file) ? mirrorOfCentral(await readFile(file, "utf8")) : undefined;
            if (url !== undefined) return { url };
        }
        return { url: await central(join(home, "lib")) };
    },

    async debian() {
        const addresses = await findMirrors({ log: devNull, signal: AbortSignal.timeout(PATIENCE) });
        // a vendor's repository usually has more in its path
        return { url: addresses.find(address => /^https?:\/\/[^/]+\/debian$/.test(address)) ?? addresses[0]! };
    },

    async "debian-security"() {
        const sources = await ask("apt-get", "indextargets", "--no-release-info", "--format", "$(REPO_URI)");
        const url = /^https?:\S+\/debian-security\/?$/m.exec(sources)?.[0];
        if (url === undefined) throw new Error("apt has no source for Debian's security updates");
        return { url };
    },

    async images() {
        for (const file of ["/etc/docker/daemon.json", join(homedir(), ".docker/daemon.json")]) {
            const text = existsSync(file) ? await readFile(file, "utf8") : "{}";
            const url = (JSON.parse(text) as { "registry-mirrors"?: string[] })["registry-mirrors"]?.[0];
            if (url !== undefined) return { url };
        }
        throw new Error("Docker has no registry mirror");
    },
};

const firstProxy = (list: string): string => list.trim().split(/[,|]/)[0]!;

async function defaultProxy(go: string): Promise<string> {
    const options = {
        cwd: homedir(),
        timeout: PATIENCE,
        env: { ...process.env, GOENV: "off", GOPROXY: "", GOTOOLCHAIN: "local" },
    };
    return firstProxy((await promisify(execFile)(go, ["env", "GOPROXY"], options)).stdout);
}

/** The texts of the children of each element with this tag. */
function records(xml: string, tag: string): ((child: string) => string)[] {
    return DomUtils.getElementsByTagName(tag, parseDocument(xml, { xmlMode: true })).map(
        element => child => DomUtils.textContent(DomUtils.getElementsByTagName(child, element, true, 1)).trim(),
    );
}

/** As in Maven, a mirror of Central by name wins over one with a wildcard. */
export function mirrorOfCentral(settings: string): string | undefined {
    const mirrors = records(settings, "mirror").map(field => ({
        url: field("url"),
        of: field("mirrorOf").split(/\s*,\s*/),
    }));
    const covering = (...names: string[]) =>
        mirrors.find(({ of }) => !of.includes("!central") && of.some(one => names.includes(one)));
    return (covering("central") ?? covering("*", "external:*"))?.url;
}

/** Maven's default repository is in its super POM, and no option prints that without downloading a plugin. */
async function central(lib: string): Promise<string> {
    for (const jar of (await readdir(lib)).filter(name => name.startsWith("maven-model-builder"))) {
        const poms = unzipSync(await readFile(join(lib, jar)), {
            filter: ({ name }) => name.endsWith("/pom-4.0.0.xml"),
        });
        const [repository] = Object.values(poms).flatMap(pom => records(strFromU8(pom), "repository"));
        if (repository) return repository("url");
    }
    return "";
}
