/** An attachment for a field whose text is stored nowhere: the browser asks before a reload or a closed tab loses it. */
export function warnIfUnsent(field: HTMLTextAreaElement | HTMLInputElement): () => void {
    const listening = new AbortController();
    const { signal } = listening;
    let isEdited = false;
    field.addEventListener("input", () => (isEdited = true), { signal });
    const onLeave = (event: BeforeUnloadEvent): void => {
        if (isEdited && field.value.trim() !== "") event.preventDefault();
    };
    addEventListener("beforeunload", onLeave, { signal });
    return () => listening.abort();
}
