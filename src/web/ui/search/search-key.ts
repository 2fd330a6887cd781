import { isTyping } from "../common/is-typing";

/** Whether the event is the key that opens the search; in a text field or a terminal it is a character. Then it is used up. */
export function searchKey(event: KeyboardEvent): boolean {
    if (event.key !== "/" || event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target)) return false;
    if (event.target instanceof Element && event.target.closest("dialog")) return false;
    event.preventDefault();
    return true;
}
