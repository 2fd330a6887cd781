/** The headers of a tar archive, for readers that have its bytes in memory or in a stream. Libraries drop extended attributes. */

export const TAR_BLOCK = 512;

export const tarPadding = (size: number): number => -size & (TAR_BLOCK - 1);

const KINDS = {
    "\0": "file",
    0: "file",
    1: "hard link",
    2: "link",
    3: "character",
    4: "block",
    5: "folder",
    6: "fifo",
} as const;

export interface TarHeader {
    kind: (typeof KINDS)[keyof typeof KINDS];
    /** As the archive spells it. Bytes that are not UTF-8 become U+FFFD. */
    name: string;
    /** Of a link. */
    target: string;
    /** Bytes of content after the header. */
    size: number;
    mode: number;
    uid: number;
    gid: number;
    /** Seconds since 1970. */
    mtime: number;
    major: number;
    minor: number;
    xattrs: Record<string, Uint8Array>;
}

/** Has records for the next entry. */
export interface TarExtension {
    kind: "extension";
    size: number;
    /** Call it with the content. */
    read(content: Uint8Array): void;
}

const XATTR = "SCHILY.xattr.";
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
const damaged = (): Error => new Error("the tar has a damaged header");

function textOf(field: Uint8Array): string {
    const end = field.indexOf(0);
    return decoder.decode(end < 0 ? field : field.subarray(0, end));
}

/** Octal, or base 256 if the first bit is set. */
const numberOf = (field: Uint8Array): number =>
    field[0] === 0x80
        ? field.subarray(1).reduce((sum, byte) => sum * 256 + byte, 0)
        : parseInt(textOf(field).trim() || "0", 8);

/** Each is "LENGTH KEY=VALUE\n", and a value may be binary. */
function* paxRecords(data: Uint8Array): Generator<[string, Uint8Array]> {
    for (let at = 0; at < data.length;) {
        const [space, equals] = [data.indexOf(0x20, at), data.indexOf(0x3d, at)];
        const end = at + Number(decoder.decode(data.subarray(at, space)));
        if (!(at < space && space < equals && equals < end && end <= data.length)) throw damaged();
        yield [decoder.decode(data.subarray(space + 1, equals)), data.subarray(equals + 1, end - 1)];
        at = end;
    }
}

export class TarHeaders {
    #records = new Map<string, Uint8Array>();

    /** undefined at the end of the archive. Throws for a damaged header, and for a sparse file or another rare type. */
    next(block: Uint8Array): TarHeader | TarExtension | undefined {
        const field = (start: number, length: number): Uint8Array => block.subarray(start, start + length);
        let sum = 0;
        for (let at = 0; at < TAR_BLOCK; at++) sum += at >= 148 && at < 156 ? 0 : block[at]!;
        if (sum === 0) return undefined;
        // the checksum counts its own field as spaces
        if (sum + 8 * 0x20 !== numberOf(field(148, 8))) throw damaged();

        const [type, records] = [String.fromCharCode(block[156]!), this.#records];
        if ("xgLK".includes(type)) {
            const read = (content: Uint8Array): void => {
                if (type === "x") for (const record of paxRecords(content)) records.set(...record);
                else if (type !== "g") records.set(type === "L" ? "path" : "linkpath", content);
            };
            return { kind: "extension", size: whole(numberOf(field(124, 12))), read };
        }
        this.#records = new Map();
        const text = (key: string): string | undefined => (records.has(key) ? textOf(records.get(key)!) : undefined);
        const number = (key: string, start: number, length: number): number =>
            whole(Math.floor(Number(text(key) ?? numberOf(field(start, length)))));
        // GNU's headers have other fields there
        const prefix = textOf(field(257, 6)) === "ustar" ? textOf(field(345, 155)) : "";
        const name = text("path") ?? (prefix && `${prefix}/`) + textOf(field(0, 100));
        const keys = [...records.keys()];
        if (!Object.hasOwn(KINDS, type) || keys.some(key => key.startsWith("GNU.sparse.")))
            throw new Error(`the tar's entry ${name} is of a type that cannot be read`);
        const stated = KINDS[type as keyof typeof KINDS];
        const kind = stated === "file" && name.endsWith("/") ? "folder" : stated;
        const isDevice = kind === "character" || kind === "block";
        return {
            kind,
            name,
            target: text("linkpath") ?? textOf(field(157, 100)),
            size: kind === "file" ? number("size", 124, 12) : 0,
            mode: numberOf(field(100, 8)) & 0o7777,
            uid: number("uid", 108, 8),
            gid: number("gid", 116, 8),
            mtime: number("mtime", 136, 12),
            major: isDevice ? whole(numberOf(field(329, 8))) : 0,
            minor: isDevice ? whole(numberOf(field(337, 8))) : 0,
            xattrs: Object.fromEntries(
                keys.filter(key => key.startsWith(XATTR)).map(key => [key.slice(XATTR.length), records.get(key)!]),
            ),
        };
    }
}

function whole(value: number): number {
    if (!Number.isSafeInteger(value) || value < 0) throw damaged();
    return value;
}
