/** Which VM a lesson needs, and what the student is asked when the running one is not it. */
import { msg, sentences, type Translatable } from "../../../shared/i18n/message";
import { t, translate } from "../../../shared/i18n/translate";
import { kindOf } from "../../../course/format/cluster-setup/registry";
import type { Lesson } from "../../../course/format/lesson";
import type { MachineNeeds } from "../../../course/format/lesson-address";
import { USUAL_MEMORY } from "../../../course/format/schema/schema";
import type { Asked } from "../../ui/common/question.svelte";
import { clusterWords, memoryWarning } from "../../ui/course-pages/cluster-words";

/** As the session takes them: only what differs from the usual machine. */
export const needsOf = ({ requires: { memory }, cluster }: Lesson): MachineNeeds => ({
    ...(memory !== USUAL_MEMORY && { memory }),
    ...(cluster && { cluster }),
});

/** More memory than a lesson asks for does no harm, and the student's containers are worth more. */
export const suffices = (has: MachineNeeds, needs: MachineNeeds): boolean =>
    (has.memory ?? USUAL_MEMORY) >= (needs.memory ?? USUAL_MEMORY);

/** Whether a lesson can continue in another lesson's VM. Not even equal clusters can: a lesson drains and stops nodes. */
export const canTakeOver = (has: MachineNeeds, needs: MachineNeeds): boolean =>
    !has.cluster && !has.realImages && !needs.cluster && suffices(has, needs);

interface Replacement {
    onServer?: boolean;
    /** The running VM has checkpoints, from which its lessons resume. */
    isSaved?: boolean;
    /** The project that the student opens or leaves. */
    project?: Lesson | undefined;
}

/** `has`: what the running VM was made for. */
export const freshQuestion = (
    lesson: Lesson,
    has: MachineNeeds,
    { onServer = false, isSaved = false, project }: Replacement = {},
): Asked => ({
    title: t("Start a fresh machine?"),
    text: translate(
        sentences(
            project && !lesson.cluster
                ? msg('The project "{project}" has a machine of its own.', { project: project.title })
                : whyFresh(lesson, has, onServer),
            isSaved
                ? msg("The lesson that you leave is saved for your return, with its containers and images.")
                : msg("The containers and images that you made are lost; files and progress are kept."),
        ),
    ),
    yes: t("Start a fresh machine"),
    no: t("Stay here"),
});

function whyFresh(
    { title, cluster, requires: { memory } }: Lesson,
    has: MachineNeeds,
    onServer: boolean,
): Translatable {
    if (cluster && onServer) return msg('"{lesson}" gets a cluster of its own.', { lesson: title });
    if (cluster)
        return sentences(
            msg('"{lesson}" gets a cluster of its own.', { lesson: title }),
            clusterWords(kindOf(cluster), memory),
            memoryWarning(memory),
        );
    if (has.realImages)
        return msg('This machine uses real images from the mirror, and "{lesson}" needs the catalogue\'s.', {
            lesson: title,
        });
    return has.cluster
        ? msg('This machine runs a cluster, and "{lesson}" needs one without it.', { lesson: title })
        : msg('"{lesson}" needs a machine with {memory} MB of memory, more than this one has.', {
              lesson: title,
              memory,
          });
}
