/** One image has several names: its tags and its id. */
import { sameImage } from "../../../shared/domain/image-reference";
import type { CheckContext } from "../check";
import { imageDetails } from "./look";

/** The id of the image that has this tag now. The engine alone would also take "db" for the beginning of an id. */
export async function idOfTag(context: CheckContext, tag: string): Promise<string | undefined> {
    const image = await imageDetails(context, tag);
    return image?.tags.some(one => sameImage(one, tag)) ? image.id : undefined;
}

/** Whether the container was created from this image, by whichever of its names. */
export const isFromImage = async (
    context: CheckContext,
    container: { image: string; imageId: string },
    tag: string,
): Promise<boolean> => sameImage(container.image, tag) || container.imageId === (await idOfTag(context, tag));
