import { translate } from "../../../shared/i18n/translate";
import { msg } from "../../../shared/i18n/message";
import { CLUSTER_KINDS } from "../../../shared/domain/cluster-kinds";
import { onCluster } from "../cluster-setup/on-cluster";
import { CLUSTERS } from "../cluster-setup/registry";
import type { Lesson } from "../lesson";
import { PLAYGROUND, playgroundId } from "../lesson-address";
import { USUAL_MEMORY } from "../schema/schema";

/** A lesson without text, steps and files. */
export const playground: Lesson = {
    id: PLAYGROUND,
    title: msg("Playground").id,
    summary: msg("A machine with Docker for your own experiments.").id,
    version: 1,
    difficulty: "beginner",
    minutes: 0,
    objectives: [],
    requires: { lessons: [], images: [], standIns: false, memory: USUAL_MEMORY },
    open: { panes: ["editor", "terminal", "preview"], file: undefined },
    introduction: "",
    steps: [],
    start: {},
    solution: {},
};

export const clusterPlaygrounds: readonly Lesson[] = CLUSTER_KINDS.flatMap(kind => {
    const own = CLUSTERS[kind].playground;
    return own ? [onCluster({ ...playground, id: playgroundId(kind), cluster: { [kind]: true }, ...own })] : [];
});

export const playgrounds: readonly Lesson[] = [playground, ...clusterPlaygrounds];

export const playgroundOf = (id: string): Lesson | undefined => playgrounds.find(one => one.id === id);

/** In the reader's language. A playground's title and summary are ids of the page's messages. */
export const shownPlayground = (one: Lesson): Lesson => ({
    ...one,
    title: translate({ id: one.title }),
    summary: translate({ id: one.summary }),
});

/** In the reader's language. `ids`: of those with a cluster that the site has; all if undefined. */
export const publishedPlaygrounds = (ids: readonly string[] | undefined): Lesson[] =>
    clusterPlaygrounds.filter(({ id }) => ids?.includes(id) ?? true).map(shownPlayground);
