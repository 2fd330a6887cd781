/** With the mirror on, the playground's images are the real ones. A lesson's are the catalogue's, so they share no machine. */
import { PLAYGROUND } from "../../../course/format/lesson-address";
import type { Network } from "../../ui/sandbox";
import type { Config } from "../startup/config";

export const usesRealImages = (lesson: string, config: Pick<Config, "mirror">, { mirror }: Network): boolean =>
    lesson === PLAYGROUND && (config.mirror === true || mirror?.choice.state === "on");
