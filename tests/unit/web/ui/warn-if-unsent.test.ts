// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { warnIfUnsent } from "../../../../src/web/ui/forms/warn-if-unsent";

const asks = () => !dispatchEvent(new Event("beforeunload", { cancelable: true }));

test("the browser asks only while a field holds typed text", () => {
    const field = Object.assign(document.createElement("textarea"), { value: "given" });
    const stop = warnIfUnsent(field);
    expect(asks()).toBe(false);
    field.dispatchEvent(new Event("input"));
    expect(asks()).toBe(true);
    field.value = "";
    expect(asks()).toBe(false);
    field.value = "typed";
    stop();
    expect(asks()).toBe(false);
});
