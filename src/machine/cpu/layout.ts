/**
 * Where the CPU keeps its data in linear memory. The addresses are fixed, so that generated code can contain them. The
 * guest's RAM may lie anywhere else.
 */

export const PAGE_BYTES = 4096;
export const PAGE_SHIFT = 12;

/** The general registers, and two more words. Here they take one byte to address, in machine code too. */
export const GPR_AREA = { start: 0, end: 18 * 8 };

/** Other registers and hot data. Low addresses take two bytes in WebAssembly. */
export const STATE_AREA = { start: 2048, end: 4096 };

const TABLES_START = 32 << 20;

let tablesEnd = TABLES_START;

/** Aligned to a page. */
function allocateTable(bytes: number): number {
    const address = tablesEnd;
    tablesEnd += Math.ceil(bytes / PAGE_BYTES) * PAGE_BYTES;
    return address;
}

export const TLB_SLOTS = 4096;
export const TLB_SLOT_BYTES = 16;
/** For reads and writes at both privilege levels, and for fetches in three modes. */
export const TLB_COUNT = 7;
export const TLBS = allocateTable(TLB_COUNT * TLB_SLOTS * TLB_SLOT_BYTES);

/** Beside each slot of the TLBs for fetches: its tag again, and the identity of its page. See memory/tlb.ts. */
export const FETCH_TLB_COUNT = 3;
export const GUARDS = allocateTable(FETCH_TLB_COUNT * TLB_SLOTS * TLB_SLOT_BYTES);

/** The addresses of the slots that a change of CR3 must empty. */
export const LOCAL_SLOT_LIMIT = 16_384;
export const LOCAL_SLOTS = allocateTable(4 * LOCAL_SLOT_LIMIT);

/** A byte for each class of 2 MB pages, set if the TLBs may have a part of such a page. */
export const LARGE_PAGE_CLASSES = 8192;
export const LARGE_PAGES = allocateTable(LARGE_PAGE_CLASSES);

/** Buffers for an access that crosses pages. */
export const READ_BOUNCE = allocateTable(PAGE_BYTES);
export const WRITE_BOUNCE = allocateTable(PAGE_BYTES);

/** Physical addresses beyond RAM read ones from the first, and write to the second. */
export const OPEN_BUS = allocateTable(PAGE_BYTES);
export const DISCARDED = allocateTable(PAGE_BYTES);

export const DECODER_TABLES_BYTES = 256 << 10;
export const DECODER_TABLES = allocateTable(DECODER_TABLES_BYTES);

/** See instructions/simd/aes.ts. */
export const AES_TABLE_BYTES = 256 * 8;
export const AES_TABLES = allocateTable(4 * AES_TABLE_BYTES);

/** Pairs of a form and the number of its handler, by a hash of the form. */
export const HANDLER_CACHE_BITS = 14;
export const HANDLER_CACHE = allocateTable(8 << HANDLER_CACHE_BITS);

/** Functions in the table: first the interpreter's handlers, then the quick tier's regions, then those of linked modules. */
export const HANDLER_LIMIT = 8192;
export const REGION_LIMIT = 100_000;

/** Entries into linked modules, over all pages that are in use. */
export const LINKED_ENTRY_LIMIT = 100_000;

/** Pairs of a key and the number of a region. Probing runs past the end instead of wrapping around. */
export const ENTRY_TABLE_BITS = 18;
export const ENTRY_TABLE_SLOTS = (1 << ENTRY_TABLE_BITS) + REGION_LIMIT + LINKED_ENTRY_LIMIT + 1;
export const ENTRY_TABLE = allocateTable(8 * ENTRY_TABLE_SLOTS);

/** The same pairs for recent lookups, directly mapped. It is small enough for the host's caches. */
export const ENTRY_CACHE_BITS = 15;
export const ENTRY_CACHE = allocateTable(8 << ENTRY_CACHE_BITS);

/** The keys of hot instructions that wait for the translator. */
export const QUEUE_LIMIT = 1024;
export const QUEUE = allocateTable(4 * QUEUE_LIMIT);

/** A word for each page of linear memory: see memory/code-pages.ts. */
export const CODE_PAGES = allocateTable(4 << (32 - PAGE_SHIFT));

export const PROFILE_LIMIT = 12_288;
export const PROFILES = allocateTable(PROFILE_LIMIT * PAGE_BYTES);

/** The identity of each profile's page. */
export const IDENTITIES = allocateTable(8 * PROFILE_LIMIT);

/** What regions count for the linker: see linking/counters.ts. */
export const COUNTERS_BYTES = 12 << 20;
export const COUNTERS = allocateTable(COUNTERS_BYTES);

export const TABLE_AREA = { start: TABLES_START, end: tablesEnd };

export const OWNED_AREAS = [GPR_AREA, STATE_AREA, TABLE_AREA];

/** Fibonacci hashing: the top bits of a key's product with this are its hash. */
export const HASH_FACTOR = 0x9e3779b1;
