/** With the mirror on, the images of the playground and of projects are the real ones. A lesson's are the catalogue's, so they share no machine. */
import type { Lesson } from "../../../course/format/lesson";
import { PLAYGROUND } from "../../../course/format/lesson-address";
import type { Network } from "../../ui/sandbox";
import type { Config } from "../startup/config";

export const isOwnWork = ({ id, project }: Pick<Lesson, "id" | "project">): boolean =>
    id === PLAYGROUND || project === true;

export const usesRealImages = (lesson: Lesson, config: Pick<Config, "mirror">, { mirror }: Network): boolean =>
    isOwnWork(lesson) && (config.mirror === true || mirror?.choice.state === "on");
