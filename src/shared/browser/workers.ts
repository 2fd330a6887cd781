/**
 * A worker follows the Content-Security-Policy that its own script came with, and a static host may send none. A worker
 * that starts from a blob inherits the policy of whoever starts it, a meta element's too.
 */

/** What `startWorker` uses of a page. */
interface Page {
    document: { querySelector(selectors: string): unknown };
}

/** Whether this page has its policy from a meta element. */
const inheritsOnly = ({ document }: Page): boolean =>
    Boolean(document.querySelector('meta[http-equiv="Content-Security-Policy"]'));

/** By script. Never revoked: a browser may read the address after the worker's constructor has returned. */
const blobs = new Map<string, string>();

let firstScript: string | undefined;

/** Each worker that is started from now on runs `script` before its own. Only in a page with a policy in a meta element. */
export const runFirstInWorkers = (script: string): void => void (firstScript = script);

/**
 * Starts a module worker under the page's policy. `script`: what an import with `?worker&url` gives. Only a page can call
 * this: src/machine/emulator/writers.ts says why.
 */
export function startWorker(script: string, name: string): Worker {
    if (!inheritsOnly(globalThis as unknown as Page)) return new Worker(script, { type: "module", name });
    const source = (firstScript === undefined ? [script] : [firstScript, script])
        .map(one => `import ${JSON.stringify(new URL(one, import.meta.url).href)};`)
        .join("");
    if (!blobs.has(script)) blobs.set(script, URL.createObjectURL(new Blob([source], { type: "text/javascript" })));
    return new Worker(blobs.get(script)!, { type: "module", name });
}
