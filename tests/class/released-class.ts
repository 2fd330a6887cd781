/** The data folder that a release left; see tests/unit/compatibility. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gunzipSync } from "node:zlib";
import type { ClassClient } from "../../src/classroom/api/client";
import { fixture } from "../unit/compatibility/releases";

/** `state`: "stopped", or "running" for what a crash leaves. */
export function unpackClass(release: string, state: string, data: string): string {
    const from = fixture(release, `class/${state}`);
    mkdirSync(data, { recursive: true });
    for (const name of readdirSync(from))
        writeFileSync(join(data, basename(name, ".gz")), gunzipSync(readFileSync(join(from, name))));
    return data;
}

export const releasedAnswers = (release: string): Record<"token" | "secret" | "gradebook", string> =>
    JSON.parse(readFileSync(fixture(release, "class/expected.json"), "utf8"));

/** From the header of a class.sqlite that has no write-ahead log. */
export const versionIn = (folder: string): number => readFileSync(join(folder, "class.sqlite")).readUInt32BE(60);

export const gradebookOf = async (client: ClassClient): Promise<string> =>
    String(Buffer.from(await (await client.download("board/gradebook", {})).content.arrayBuffer()));
