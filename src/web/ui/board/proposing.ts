/** A select's `onchange`, for an owner that may refuse the choice: the select shows `value` until that changes. */
export const proposing =
    (value: () => string, propose: (chosen: string) => void) =>
    ({ currentTarget: select }: { currentTarget: HTMLSelectElement }): void => {
        const chosen = select.value;
        select.value = value();
        propose(chosen);
    };
