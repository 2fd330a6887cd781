/** What a rehearsal leaves in its folder, beside files/. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { PrecompiledCode } from "../../../machine/image/image";
import type { Reads } from "./rehearse";

export const RECORD = "rehearsal.json";

export interface Rehearsal {
    reads: Reads;
    precompiled: PrecompiledCode;
}

export const readRehearsal = async (folder: string): Promise<Rehearsal> =>
    JSON.parse(await readFile(join(folder, RECORD), "utf8")) as Rehearsal;
