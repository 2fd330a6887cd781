/**
 * Hashes pages of memory, 7 GB a second: how a save finds what has changed in 512 MB while the guest stands still. A
 * copy to compare with would take as much memory again, and v86 keeps no list of changed pages.
 */
import { fromBase64 } from "../../../shared/bytes/bytes";
import { PAGE_BYTES } from "../saved-state";
import { PAGE_HASH_MODULE, XXH3_SECRET } from "./page-hash-module";

/** 32-bit words of a hash. */
export const HASH_WORDS = 4;
const HASH_BYTES = 4 * HASH_WORDS;

const WASM_PAGE_BYTES = 65_536;
const SECRET_BYTES = 192;
/** The hasher adds two pages of WebAssembly's to the memory: one for the secret and hashes, one for pages to be hashed. */
const OWN_WASM_PAGES = 2;
const MOST_AT_ONCE = Math.floor((WASM_PAGE_BYTES - SECRET_BYTES) / HASH_BYTES);

type Hash = (at: number, pages: number, out: number, secret: number) => void;

let module: Promise<WebAssembly.Module> | undefined;

export class PageHasher {
    readonly #memory: WebAssembly.Memory;
    readonly #hash: Hash;
    /** Where the hasher's own part of the memory begins. */
    readonly #own: number;

    /**
     * `memory`: the one whose pages `hashPages` is asked for. It grows a little, so hash an emulator's memory only
     * after its state has been restored. Rejects where WebAssembly has no vectors.
     */
    static async create(memory = new WebAssembly.Memory({ initial: 1 })): Promise<PageHasher> {
        module ??= WebAssembly.compile(fromBase64(PAGE_HASH_MODULE));
        const { exports } = await WebAssembly.instantiate(await module, { e: { m: memory } });
        memory.grow(OWN_WASM_PAGES);
        return new PageHasher(memory, exports.hash as Hash);
    }

    private constructor(memory: WebAssembly.Memory, hash: Hash) {
        this.#memory = memory;
        this.#hash = hash;
        this.#own = memory.buffer.byteLength - OWN_WASM_PAGES * WASM_PAGE_BYTES;
        new Uint8Array(memory.buffer).set(fromBase64(XXH3_SECRET), this.#own);
    }

    /** The hashes of `pages` pages from byte `at` of the memory on go to `into`. */
    hashPages(at: number, pages: number, into: Uint32Array): void {
        const out = this.#own + SECRET_BYTES;
        for (let done = 0; done < pages; done += MOST_AT_ONCE) {
            const count = Math.min(MOST_AT_ONCE, pages - done);
            this.#hash(at + done * PAGE_BYTES, count, out, this.#own);
            into.set(new Uint32Array(this.#memory.buffer, out, count * HASH_WORDS), done * HASH_WORDS);
        }
    }

    /** The hashes of `bytes`, whole pages from elsewhere. */
    hashBytes(bytes: Uint8Array): Uint32Array {
        const hashes = new Uint32Array((bytes.byteLength / PAGE_BYTES) * HASH_WORDS);
        const at = this.#own + WASM_PAGE_BYTES;
        for (let done = 0; done < bytes.byteLength; done += WASM_PAGE_BYTES) {
            const part = bytes.subarray(done, done + WASM_PAGE_BYTES);
            new Uint8Array(this.#memory.buffer, at).set(part);
            const first = (done / PAGE_BYTES) * HASH_WORDS;
            this.hashPages(at, part.byteLength / PAGE_BYTES, hashes.subarray(first));
        }
        return hashes;
    }
}
