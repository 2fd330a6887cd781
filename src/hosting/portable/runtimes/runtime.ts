/** Node.js for one system. */
export interface Runtime {
    version: string;
    executable: Uint8Array;
    /** Node's LICENSE, which includes those of what it is linked with. */
    licence: Uint8Array;
    /** Where it came from, for people: "conda-forge's package nodejs". */
    origin: string;
}
