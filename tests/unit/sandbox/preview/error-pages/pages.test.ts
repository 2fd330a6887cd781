import { afterEach, expect, test } from "vitest";
import { ENGLISH, inEnglish, provideCatalog } from "../../../../../src/shared/i18n/translate";
import { pageParts, pages, workerPageTranslations } from "../../../../../src/sandbox/preview/error-pages/pages";
import { untranslated, workerPages } from "../../../../../src/sandbox/preview/error-pages/worker-pages";

const messages = new Map([
    ["Too many redirects", "Demasiadas redirecciones"],
    ["Which port?", "¿Qué <puerto>?"],
]);
const chooseSpanish = (): void => provideCatalog(() => ({ language: "es", locale: "es", messages }));

afterEach(() => provideCatalog(() => ENGLISH));

test("a document is in the reader's language, and the response to a script in English", () => {
    chooseSpanish();
    expect(pageParts(pages.tooManyRedirects(80), true).body).toMatch(/lang="es".*<h1>Demasiadas redirecciones/s);
    expect(pageParts(pages.tooManyRedirects(80), false).body).toMatch(/^Too many redirects\n/);
});

test("the translations of the service worker's pages are escaped", () => {
    chooseSpanish();
    const page = workerPageTranslations().find(({ name }) => name === workerPages.unknownPort.name);
    expect(page?.body).toContain("<h1>¿Qué &lt;puerto&gt;?</h1>");
});

test.each(Object.values(workerPages))("the service worker needs no formatter for $name", page => {
    const { title, message, advice } = untranslated(page);
    expect([title, message, ...advice]).toEqual([page.title, page.message, ...page.advice].map(inEnglish));
});
