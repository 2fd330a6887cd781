/** Where the preview that runs on this computer is: `preview` notes it, `try-check` reads it. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DrydockError } from "../../shared/errors";
import { cacheFolder } from "../../shared/node/cache";

export interface RunningPreview {
    /** The page's address, with a slash at the end. */
    url: string;
    token: string;
}

const noteFile = (): string => join(cacheFolder(), "preview.json");

/** Returns what removes the note. The preview started last is the one that is found. */
export function noteRunning(preview: RunningPreview): () => void {
    mkdirSync(cacheFolder(), { recursive: true });
    const text = JSON.stringify(preview);
    writeFileSync(noteFile(), text, { mode: 0o600 });
    return () => {
        if (readFileSync(noteFile(), "utf8") === text) rmSync(noteFile());
    };
}

/** Throws "preview.none". */
export function findRunning(): RunningPreview {
    try {
        return JSON.parse(readFileSync(noteFile(), "utf8")) as RunningPreview;
    } catch (thrown) {
        throw noPreview(thrown);
    }
}

export const noPreview = (cause: unknown): DrydockError =>
    new DrydockError(
        "preview.none",
        "No preview is running.",
        "Start one in another terminal, and open its address: npm run drydock -- preview <lesson>",
        { cause },
    );
