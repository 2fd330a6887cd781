import { afterEach, expect, test } from "vitest";
import { DrydockError, translateError } from "../../../../src/shared/errors";
import { fromWireError, toWireError } from "../../../../src/machine/wire-error";
import { bestLanguage } from "../../../../src/shared/i18n/best-language";
import { list, msg, sentences } from "../../../../src/shared/i18n/message";
import { ENGLISH, inEnglish, provideCatalog, richParts, t, translate } from "../../../../src/shared/i18n/translate";

const speak = (language: string, messages: Record<string, string>): void =>
    provideCatalog(() => ({ language, locale: language, messages: new Map(Object.entries(messages)) }));

afterEach(() => provideCatalog(() => ENGLISH));

const STEPS = "{count, plural, one {# step} other {# steps}}";

test("a message without a translation is English, with English plurals", () => {
    speak("zh-CN", {});
    expect([1, 2].map(count => t(STEPS, { count }))).toEqual(["1 step", "2 steps"]);
});

test("a stored message is read in the student's language, and by staff in English", () => {
    const stored = JSON.stringify(
        sentences(msg("Start {names}.", { names: list(["a", "b", "c"]) }), false, msg("Wait.")),
    );
    speak("zh-CN", { "Start {names}.": "启动 {names}。", "Wait.": "请稍候。" });
    expect(translate(JSON.parse(stored))).toBe("启动 a、b 和 c。请稍候。");
    expect(inEnglish(JSON.parse(stored))).toBe("Start a, b and c. Wait.");
});

test("an error from a worker is translated in the page", () => {
    const wire = structuredClone(
        toWireError(new DrydockError("a.b", msg("Port {port} is taken.", { port: 8080 }), "as is")),
    );
    speak("es", { "Port {port} is taken.": "El puerto {port} está ocupado." });
    expect(translateError(fromWireError(wire))).toEqual({ message: "El puerto 8080 está ocupado.", advice: "as is" });
    expect(fromWireError(wire).message).toBe("Port 8080 is taken.");
});

test("a value is text, whatever syntax it has", () => {
    const name = "<b>{x}</b> '";
    expect(richParts(msg("Open <b>{name}</b>.", { name }))).toEqual(["Open ", { tag: "b", children: [name] }, "."]);
    expect(t("Open {name}.", { name })).toBe(`Open ${name}.`);
});

test.each([
    [["es-MX", "en"], "es"],
    [["en-GB", "es"], "en"],
    [["fr", "zh-Hans-SG"], "zh-CN"],
    [["zh"], "zh-CN"],
    [["zh-TW"], undefined],
    [["not a tag", "es"], "es"],
])("a reader of %j gets %s", (preferred, wanted) => {
    expect(bestLanguage(preferred, ["en", "es", "zh-CN"])).toBe(wanted);
});
