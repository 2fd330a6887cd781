import { textWithAdviceOf } from "../../../shared/errors";
import { msg, list } from "../../../shared/i18n/message";
import { translate } from "../../../shared/i18n/translate";
import { playgroundId } from "../../../course/format/lesson-address";
import { playgroundOf, shownPlayground } from "../../../course/format/playground/playground";
import type { LinkCluster } from "../../../course/links/link";

/** "Swarm playground". */
export const playgroundTitle = (cluster: LinkCluster): string =>
    shownPlayground(playgroundOf(playgroundId(cluster))!).title;

/** "a, b, c and 7 more". */
export const someNames = (names: readonly string[]): string =>
    translate(
        names.length > 3
            ? list([
                  ...names.slice(0, 3),
                  msg("{count} more", { count: names.length - 3 }, "last item of a list of files"),
              ])
            : list(names, "commas"),
    );

export const problemText = (thrown: unknown): string => translate(textWithAdviceOf(thrown));
