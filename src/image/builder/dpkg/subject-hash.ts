/** The name under which OpenSSL looks for a CA's certificate in a folder. */
import { createHash } from "node:crypto";

interface Element {
    tag: number;
    content: Buffer;
}

const TAG = { utf8: 0x0c, bmp: 0x1e, sequence: 0x30, set: 0x31, version: 0xa0 };
/** PrintableString, TeletexString, IA5String and VisibleString. */
const ONE_BYTE_STRINGS = [0x13, 0x14, 0x16, 0x1a];

/** Like `openssl x509 -subject_hash`, for a certificate in DER: the start of the SHA-1 of its subject in canonical form. */
export function subjectHash(certificate: Buffer): string {
    const fields = decode(decode(decode(certificate)[0]!.content)[0]!.content);
    // serial number, algorithm, issuer and validity come first
    const subject = fields.filter(({ tag }) => tag !== TAG.version)[4]!;
    const hash = createHash("sha1");
    for (const part of decode(subject.content)) {
        const attributes = decode(part.content).map(attribute => {
            const [type, value] = decode(attribute.content) as [Element, Element];
            return encode({ tag: TAG.sequence, content: Buffer.concat([encode(type), encode(canonical(value))]) });
        });
        hash.update(encode({ tag: TAG.set, content: Buffer.concat(attributes.sort((a, b) => a.compare(b))) }));
    }
    return hash.digest().subarray(0, 4).reverse().toString("hex");
}

/** A string becomes UTF-8, with single spaces and with its ASCII letters in lower case. */
function canonical({ tag, content }: Element): Element {
    let text: string;
    if (tag === TAG.utf8) text = content.toString();
    else if (tag === TAG.bmp) text = Buffer.from(content).swap16().toString("utf16le");
    else if (ONE_BYTE_STRINGS.includes(tag)) text = content.toString("latin1");
    else return { tag, content };
    const words = text.split(/[\t-\r ]+/).filter(Boolean);
    return { tag: TAG.utf8, content: Buffer.from(words.join(" ").replace(/[A-Z]/g, letter => letter.toLowerCase())) };
}

/** The elements that follow each other in `der`. */
function decode(der: Buffer): Element[] {
    const elements: Element[] = [];
    for (let at = 0; at < der.length;) {
        const first = der.readUInt8(at + 1);
        const extra = first < 0x80 ? 0 : first - 0x80;
        const start = at + 2 + extra;
        const end = start + (extra > 0 ? der.readUIntBE(at + 2, extra) : first);
        elements.push({ tag: der.readUInt8(at), content: der.subarray(start, end) });
        at = end;
    }
    return elements;
}

function encode({ tag, content }: Element): Buffer {
    const { length } = content;
    const size = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
    return Buffer.concat([Buffer.from([tag, ...size]), content]);
}
