import { fetchSources } from "../pins/pip";
import { fetchWheels } from "../pins/wheels";
import { defineStage, type Stage } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

/** The wheels and source distributions of the image in this folder of vm-images/hub, if it has any. */
export function imageWheelsStage({ workshop, lock, wishes }: Inputs, folder: string): Stage | undefined {
    const wheels = lock.imageWheels?.[folder] ?? [];
    const sources = lock.imageSources?.[folder] ?? [];
    const pins = [...wheels, ...sources];
    if (pins.length === 0) return undefined;
    return defineStage(workshop, {
        name: `wheels-${folder}`,
        code: [import.meta.filename],
        inputs: [JSON.stringify(pins)],
        needs: [],
        async run({ out, log, signal }) {
            await fetchWheels(wheels, wishes.wheels.python, out, { log, signal });
            await fetchSources(sources, out, { log, signal });
        },
    });
}
