/** conda-forge's MongoDB comes without a shell, so the job speaks its wire protocol. */
type Value = number | string | Value[] | { [key: string]: Value };

const OP_MSG = 2013;

const int32 = (...numbers: number[]) => Buffer.from(Int32Array.from(numbers).buffer);
const text = (words: string) => Buffer.from(`${words}\0`);

function bson(document: object): Buffer {
    const fields = Object.entries(document).flatMap(([key, value]: [string, Value]) => {
        if (typeof value === "number") return [Buffer.of(0x10), text(key), int32(value)];
        if (typeof value === "string") return [Buffer.of(2), text(key), int32(value.length + 1), text(value)];
        return [Buffer.of(Array.isArray(value) ? 4 : 3), text(key), bson(value)];
    });
    const body = Buffer.concat([...fields, Buffer.of(0)]);
    return Buffer.concat([int32(4 + body.length), body]);
}

/** As a format for printf. */
export function mongoRequest(command: Record<string, Value>): string {
    const body = Buffer.concat([int32(0, 0, OP_MSG, 0), Buffer.of(0), bson({ ...command, $db: "shop" })]);
    return Buffer.concat([int32(4 + body.length), body])
        .toString("hex")
        .replace(/../g, "\\x$&");
}
