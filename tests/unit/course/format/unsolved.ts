import type { Step } from "../../../../src/course/format/lesson";

/** The step as a lesson with a withheld solution has it. */
export const unsolved = ({
    wrong: _wrong,
    accepts: _accepts,
    hidden: _hidden,
    revealed: _revealed,
    scheme: _scheme,
    observe,
    ...step
}: Step): Step => ({
    ...step,
    solve: [],
    ...(observe && {
        observe: observe.map(({ id, proves }) => ({ id, proves, prints: ["..."], first: [], lacks: [], within: 0 })),
    }),
});
