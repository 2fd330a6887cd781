/** Finds the host page's code blocks that get a button. */

/** Shell blocks as MkDocs, Docsify, Docusaurus, Jekyll, Hugo, Sphinx and reveal.js mark them. */
const SHELL_BLOCKS = ["sh", "bash", "shell", "console"]
    .flatMap(name => [`.language-${name}`, `.lang-${name}`, `.highlight-${name}`, `code.${name}`])
    .join();

/** A selector may match a `pre`, the `code` in it, or a wrapper around it. Sphinx has line numbers in a `pre` before. */
const blockOf = (match: Element): Element | undefined =>
    match.closest("pre") ?? Array.from(match.querySelectorAll("pre")).at(-1);

/** `selector`: "" for all shell blocks. A block may be listed twice. */
export function shellBlocks(page: Element, selector: string): Element[] {
    // Pygments marks a prompt even where it does not name the language
    const prompts = selector ? [] : Array.from(page.querySelectorAll(".highlight .gp"));
    return [
        ...page.querySelectorAll(`${selector || SHELL_BLOCKS},[data-file]`),
        ...prompts.filter(({ textContent }) => textContent?.trim() === "$"),
    ]
        .flatMap(match => blockOf(match) ?? [])
        .filter(block => !block.closest("drydock-sandbox, .no-run") && !block.querySelector(".no-run"));
}

/** Returns whether it has warned. */
export function warnAboutUnmarkedBlocks(page: Element): boolean {
    const isUnmarked =
        page.querySelector(".highlight pre") !== null && !page.querySelector("[class*=language-],[class*=highlight-]");
    if (isUnmarked)
        console.warn(
            "Drydock: this page's code blocks do not name their language, so shell blocks get no Run button. In mkdocs.yml, set pygments_lang_class: true for pymdownx.highlight.",
        );
    return isUnmarked;
}
