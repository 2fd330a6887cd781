/** The ids and names by which a student may have referred to containers and images. */
import { DrydockError } from "../../../../shared/errors";
import type { CheckContext } from "../../check";
import { allContainers, allImages } from "../../inspect/look";
import type { Named } from "../../shell/compare";

const SERVICE = "com.docker.compose.service";

const named = (id: string, names: readonly (string | undefined)[]): Named => ({
    id,
    names: names.filter(name => name !== undefined),
});

/** The events know those that have been removed since. */
export async function namedObjects(context: CheckContext): Promise<Named[]> {
    const past = context.events
        .filter(({ type }) => type === "container" || type === "image")
        .map(({ id, attributes }) => named(id, [attributes["name"], attributes[SERVICE]]));
    try {
        const [containers, images] = [await allContainers(context), await allImages(context)];
        return [
            ...containers.map(({ id, names, labels }) => named(id, [...names, labels[SERVICE]])),
            ...images.map(({ id, tags }) => named(id, tags)),
            ...past,
        ];
    } catch (thrown) {
        // a lesson may ask for a command while the engine is down
        if (thrown instanceof DrydockError && thrown.code === "docker.unreachable") return past;
        throw thrown;
    }
}
