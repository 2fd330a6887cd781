/** The editor's unsaved texts in localStorage, which survives a reload, a closed tab and a crash at any moment. */
import * as v from "valibot";
import { KeptValues, type TextStorage } from "./saved-values";
import type { UnsavedTexts } from "./stores";

const schema = v.array(v.object({ path: v.string(), text: v.string(), base: v.string() }));

export function unsavedTexts(open: () => TextStorage, lesson: string): UnsavedTexts {
    const key = `drydock.unsaved:${lesson}`;
    // a new one each time, since it remembers what it wrote and another tab may have had the lesson since
    const values = (): KeptValues => new KeptValues(open);
    return {
        read: () => values().read(key, "text", text => v.parse(schema, JSON.parse(text))) ?? [],
        write(texts) {
            if (texts.length > 0 && values().tryWrite(key, JSON.stringify(texts))) return true;
            values().remove(key); // an older text must not come back
            return texts.length === 0;
        },
    };
}
