import { language } from "../translation/language.svelte";

const catalogs: Record<string, () => Promise<unknown>> = {
    es: () => import("monaco-editor/nls/lang/es"),
    "zh-CN": () => import("monaco-editor/nls/lang/zh-cn"),
};

/** Monaco's own translations. It reads them while it is evaluated, so its menus keep that language until a reload. */
export const loadMonacoMessages = async (): Promise<unknown> =>
    catalogs[language.catalog.language]?.().catch(console.warn);
