/** Where a lesson's terminals are, and which of them its commands are for. */
import { t } from "../../../shared/i18n/translate";
import type { Lesson } from "../../../course/format/lesson";
import { hostOfTerminal, hostsOf, type LessonCluster } from "../../../course/format/cluster-setup/cluster";

/** "node2" or "VM"; undefined in a lesson without hosts, where all terminals are alike. */
export const placeOfTerminal = (cluster: LessonCluster | undefined, terminal: number): string | undefined =>
    hostsOf(cluster).length === 0 ? undefined : (hostOfTerminal(cluster, terminal) ?? t("VM"));

const NAMED_TERMINAL = /(?:```|~~~).* terminal=\d/;

/**
 * Whether a block of the lesson has `terminal=`. Its other commands are then for terminal 1, where `solve` proves them:
 * the active terminal may be held by a process that the lesson has started.
 */
export const namesTerminals = ({ introduction, steps }: Pick<Lesson, "introduction" | "steps">): boolean =>
    [introduction, ...steps.flatMap(({ prose, after = "", hints }) => [prose, after, ...hints])].some(markdown =>
        NAMED_TERMINAL.test(markdown),
    );
