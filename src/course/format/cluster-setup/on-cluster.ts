import type { Expectation, Lesson, Step } from "../lesson";
import { hostsOf, setupOf } from "./cluster";
import { liveScene } from "./live-scene";

/** The lesson with what its cluster implies: images, memory, the start of its setup, and node1 as its checks' host. */
export function onCluster(lesson: Lesson): Lesson {
    const { cluster, requires, prepare } = lesson;
    if (!cluster) return lesson;
    const setup = setupOf(cluster, requires.images);
    const { settings = [], images, memory } = setup;
    const scene = liveScene(setup);
    const [on] = hostsOf(cluster);
    const placed = (expect: Expectation[]): Expectation[] => expect.map(one => ({ ...(on && { on }), ...one }));
    const steps = lesson.steps.map((step): Step => ({
        ...step,
        expect: placed(step.expect),
        ...(step.hidden && { hidden: { ...step.hidden, expect: placed(step.hidden.expect) } }),
    }));
    return {
        ...lesson,
        steps,
        requires: {
            ...requires,
            images: [...new Set([...requires.images, ...images])],
            memory: Math.max(requires.memory, memory),
        },
        prepare: {
            files: [...scene.files, ...(prepare?.files ?? [])],
            run: [...scene.run, ...settings, ...(prepare?.run ?? [])],
            hidden: prepare?.hidden ?? false,
        },
    };
}

/** Whether the lesson's prebuilt checkpoint holds only its cluster: no files of the lesson, and none of its own setup. */
export const sharesCheckpoint = ({ cluster, ahead }: Pick<Lesson, "cluster" | "ahead">): boolean =>
    cluster !== undefined && !ahead;
