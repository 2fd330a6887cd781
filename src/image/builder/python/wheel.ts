/** Reads the metadata of a wheel. */
import { DrydockError } from "../../../shared/errors";
import { contentOf, readZip, type ZipMember } from "./zip";

/** The name of the wheel's own .dist-info folder. Packages that it vendors have theirs further down. */
export function distInfoOf(filename: string, members: ReadonlyMap<string, ZipMember>): string {
    const metadata = [...members.keys()].find(path => /^[^/]+\.dist-info\/METADATA$/.test(path));
    if (metadata === undefined)
        throw new DrydockError(
            "image.wheel-damaged",
            `${filename} has no metadata.`,
            "Pin another version of the package.",
        );
    return metadata.split("/")[0]!;
}

/** The file METADATA, byte for byte. */
export async function metadataOf(filename: string, wheel: Buffer): Promise<Buffer> {
    const members = await readZip(wheel);
    return contentOf(members.get(`${distInfoOf(filename, members)}/METADATA`)!);
}
