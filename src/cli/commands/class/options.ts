/** The options of `class` that a checkout and a portable folder share. */
import { readFileSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { basename, join } from "node:path";
import { createSecureContext } from "node:tls";
import type { parseArgs } from "node:util";
import * as v from "valibot";
import { DrydockError, messageOf } from "../../../shared/errors";
import { jsonLog } from "../../../classroom/server/operations/log";
import type { ClassOptions } from "../../../classroom/server/start";
import { personName } from "../../../classroom/api/fields";
import { LIMITS } from "../../../classroom/api/limits";
import { describeRoster, readRoster } from "../../../classroom/grades/roster/roster";
import { callerPath } from "../../../shared/node/caller-path";
import { usage } from "../../../shared/node/usage";
import type { Certificate } from "../../../hosting/server/listen";
import { port } from "../../port";
import { prefetchFlags, prefetchHelp, prefetchRate } from "../../prefetch";

export const classFlags = {
    data: { type: "string" },
    title: { type: "string" },
    roster: { type: "string" },
    "no-roster": { type: "boolean" },
    port: { type: "string" },
    host: { type: "string" },
    address: { type: "string", multiple: true },
    cert: { type: "string" },
    key: { type: "string" },
    "no-verify": { type: "boolean" },
    "revoke-links": { type: "boolean" },
    backups: { type: "string" },
    "no-backups": { type: "boolean" },
    restore: { type: "string" },
    log: { type: "boolean" },
    json: { type: "boolean" },
    ...prefetchFlags,
} as const;

export const classFlagsHelp = `  --data FOLDER     where the class is saved (default: drydock-class in your home folder). Use one folder for each class
  --title TEXT      the name that students see (default: as before, or the course's title)
  --roster FILE     students choose their name from this list: an LMS's gradebook export, or any CSV, .xlsx or .ods file with
                    names. The class remembers it; give it again when it has changed
  --no-roster       forget the roster, so that students type their names
  --port N          default 5173, or the next free pair of ports
  --host ADDRESS    where to listen (default 0.0.0.0: every network of this computer)
  --address URL     the address to print for students, if they use a DNS name or a proxy; may be repeated
  --cert FILE       serve https with this certificate chain, in PEM format
  --key FILE        the certificate's private key, in PEM format
  --revoke-links    invalidate the instructor's links of earlier starts
  --backups FOLDER  where backups go (default: backups in the data folder). The server writes one every day that it runs and
                    keeps the last 14, and one before each upgrade of the class's data and keeps the last 3
  --no-backups      write no daily backups
  --restore BACKUP  check this backup, copy it into the data folder, which must hold no class, and exit
  --log             write sign-ins, staff's requests, refusals and backups to standard error, as lines of JSON
${prefetchHelp}
  --json            print {"url", "addresses", "joinCode", "board", "id", "data"} on one line

Plain http is not encrypted: someone who can intercept the room's network can read students' work and take over their sign-ins.
Open the board on this computer, or use --cert and --key.`;

export type ClassValues = ReturnType<typeof parseArgs<{ options: typeof classFlags }>>["values"];

export interface ClassSettings extends Omit<ClassOptions, "server" | "tell"> {
    listen: { port: number | undefined; host: string | undefined; tls: Certificate | undefined };
    json: boolean;
    /** Mbit/s. */
    prefetch: number;
}

/** Larger than any roster or certificate. */
const FILE_BYTES = 20 << 20;

function readNamed(option: string, typed: string): Buffer {
    try {
        const path = callerPath(typed);
        if (statSync(path).size > FILE_BYTES) throw new Error(`it is larger than ${FILE_BYTES >> 20} MB`);
        return readFileSync(path);
    } catch (thrown) {
        throw new DrydockError(
            "class.file-unreadable",
            `${typed} cannot be read (${messageOf(thrown)}).`,
            `Check the file given with ${option}.`,
        );
    }
}

function certificate({ cert, key }: ClassValues): Certificate | undefined {
    if (cert === undefined && key === undefined) return undefined;
    if (cert === undefined || key === undefined) throw usage("class", "--cert and --key go together");
    const tls = { cert: readNamed("--cert", cert), key: readNamed("--key", key) };
    try {
        if (tls.cert.length === 0 || tls.key.length === 0) throw new Error("a file is empty");
        createSecureContext(tls);
        return tls;
    } catch (thrown) {
        throw new DrydockError(
            "class.certificate",
            `${cert} and ${key} are not a certificate and its key.`,
            "Both must be in PEM format, and the key must have no passphrase.",
            { cause: thrown },
        );
    }
}

function address(typed: string): string {
    const url = URL.canParse(typed) ? new URL(typed) : undefined;
    if (!url || !["http:", "https:"].includes(url.protocol))
        throw usage("class", `--address takes a URL such as http://lab.example.edu:5173/, not "${typed}"`);
    return url.origin + url.pathname.replace(/\/?$/, "/");
}

function roster(values: ClassValues): ClassOptions["roster"] {
    if (values.roster === undefined) return values["no-roster"] ? null : undefined;
    if (values["no-roster"]) throw usage("class", "give either --roster or --no-roster");
    const content = readNamed("--roster", values.roster);
    console.error(describeRoster(readRoster(content)).join("\n")); // refuses a bad one before the page is built
    return { name: basename(values.roster), content };
}

function backupsFolder({ backups, "no-backups": isOff }: ClassValues, data: string): string | undefined {
    if (isOff && backups !== undefined) throw usage("class", "give either --backups or --no-backups");
    if (isOff) return undefined;
    return backups === undefined ? join(data, "backups") : callerPath(backups);
}

/** Throws "cli.usage", "class.file-unreadable", "class.certificate", and as `readRoster` does. */
export function classSettings(values: ClassValues): ClassSettings {
    const title = v.safeParse(v.optional(personName), values.title);
    if (!title.success) throw usage("class", `--title takes a text of at most ${LIMITS.name} characters`);
    // Not beside the program: a portable folder may be read-only, and gets copied to students.
    const data = values.data === undefined ? join(homedir(), "drydock-class") : callerPath(values.data);
    return {
        data,
        title: title.output,
        roster: roster(values),
        addresses: values.address?.map(address) ?? [],
        revokeLinks: values["revoke-links"] ?? false,
        countsUnverified: values["no-verify"] ?? false,
        backups: backupsFolder(values, data),
        log: values.log ? jsonLog(line => console.error(line)) : undefined,
        listen: { port: port("class", values.port, "--port"), host: values.host, tls: certificate(values) },
        prefetch: prefetchRate("class", values),
        json: values.json ?? false,
    };
}
