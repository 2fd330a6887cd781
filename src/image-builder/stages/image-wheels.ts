import { fetchWheels } from "../pins/wheels";
import { defineStage, type Stage } from "../workshop/stage";
import type { Inputs } from "./inputs";

/** The wheels of the image in this folder of vm-images/hub, if it has any. */
export function imageWheelsStage({ workshop, lock, wishes }: Inputs, folder: string): Stage | undefined {
    const pins = lock.imageWheels?.[folder];
    if (!pins) return undefined;
    return defineStage(workshop, {
        name: `wheels-${folder}`,
        version: 1,
        inputs: [JSON.stringify(pins)],
        needs: [],
        run: ({ out, log, signal }) => fetchWheels(pins, wishes.wheels.python, out, { log, signal }),
    });
}
