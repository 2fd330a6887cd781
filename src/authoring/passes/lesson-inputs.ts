/** What a lesson's recorded pass is keyed on: the lesson, its images and Drydock's version. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { FROZEN_LOCK } from "../../shared/domain/frozen-paths";
import { projectVersion } from "../../shared/node/project";
import { shortHash } from "../../image/fingerprint/short-hash";
import { ADDED_IMAGES } from "../../image/builder/packs/list";
import { packsOfLesson } from "../lesson-packs";
import type { ChosenLesson } from "../solve/solve-choice";
import type { ImageInputs } from "./image-inputs";
import type { Inputs } from "./inputs";
import { followedPart, solvedPart } from "./solved-part";

export const VERSION_INPUT = "Drydock's version";

export function lessonInputs({ lesson, variants = [], course }: ChosenLesson, images: ImageInputs): Inputs {
    const frozen = join(course, FROZEN_LOCK);
    return {
        [VERSION_INPUT]: projectVersion(),
        "the lesson": shortHash([lesson, ...variants].map(solvedPart).join()),
        "the commands in its text": shortHash(followedPart(lesson)),
        ...(existsSync(frozen) && { "the frozen projects": shortHash(readFileSync(frozen)) }),
        // an added image can have any name, also that of another tag in the catalogue
        ...images([...packsOfLesson(lesson), ADDED_IMAGES]),
    };
}
