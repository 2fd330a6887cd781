import type { Bytes } from "../../../../shared/bytes/bytes";
import {
    fileMissing,
    Pieces,
    type ByteFiles,
    type FileWriter,
} from "../../../../sandbox/internet/hub/storage/byte-files";
import type { Disk } from "./disk";

/** Bytes that the gateway holds of each upload and download. */
const PIECE = 256 << 10;

const UNFINISHED = "uploads";

/** Each blob is a folder of numbered pieces, because the agent reads and writes only whole files. */
export class DiskFiles implements ByteFiles {
    private constructor(private readonly disk: Disk) {}

    /** Uploads end with their session, so those of an earlier one are removed. */
    static async open(disk: Disk): Promise<DiskFiles> {
        await disk.remove(UNFINISHED);
        return new DiskFiles(disk);
    }

    async create(id: string): Promise<FileWriter> {
        const folder = `${UNFINISHED}/${id}`;
        const abort = (): Promise<void> => this.disk.remove(folder);
        let count = 0;
        // After a failed write the blob has a gap, so all later ones fail too, and its room is freed at once.
        let written = Promise.resolve();
        const write = (piece: Bytes): Promise<void> =>
            this.disk.write(`${folder}/${count++}`, piece).catch(async (thrown: unknown) => {
                await abort();
                throw thrown;
            });
        const pieces = new Pieces(piece => (written = written.then(() => write(piece))), PIECE);
        return {
            write: chunk => pieces.write(chunk),
            close: async () => {
                await pieces.flush();
                await written;
                if (count > 0) await this.disk.rename(folder, id);
            },
            abort,
        };
    }

    async open(id: string, start: number, end: number): Promise<ReadableStream<Bytes>> {
        let at = start;
        const next = async (): Promise<Bytes> => {
            const offset = at % PIECE;
            const length = Math.min(PIECE - offset, end - at);
            const piece = await this.disk.read(`${id}/${Math.floor(at / PIECE)}`, PIECE);
            if (typeof piece === "string" || piece.byteLength < offset + length) throw fileMissing(id);
            at += length;
            return piece.subarray(offset, offset + length);
        };
        const first = at < end ? await next() : undefined;
        return new ReadableStream<Bytes>(
            {
                start: controller => first && controller.enqueue(first),
                pull: async controller => (at < end ? controller.enqueue(await next()) : controller.close()),
            },
            { highWaterMark: 0 },
        );
    }

    remove(id: string): Promise<void> {
        return this.disk.remove(id);
    }

    /** Only the search for leftovers asks, and `DiskFiles.open` has removed those. */
    async list(): Promise<never[]> {
        return [];
    }
}
