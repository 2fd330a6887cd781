// The manual's search, as a Docsify plugin. Docsify's own shows table bars and link addresses in its excerpts, and
// orders equal results by the order in which their pages arrived.
import { Ranking, Vocabulary } from "../ranking.js";
import { createSearch, pagesIn } from "./search-index.js";

const MOST_RESULTS = 30;

/** Characters of an excerpt before the first match, and in all. */
const [EXCERPT_LEAD, EXCERPT_LENGTH] = [30, 160];

async function loadIndex() {
    const read = async path => {
        const response = await fetch(window.$docsify.basePath + path);
        if (!response.ok) throw new Error(`${path}: status ${response.status}`);
        return response.text();
    };
    const pages = await Promise.all(
        pagesIn(await read("sidebar.md")).map(async page => ({
            ...page,
            markdown: await read(`${page.route.slice(1)}.md`),
        })),
    );
    return createSearch(pages, { Ranking, Vocabulary, lexer: window.marked.lexer, slugify: window.Docsify.slugify });
}

function element(name, className, ...children) {
    const made = Object.assign(document.createElement(name), { className });
    made.append(...children);
    return made;
}

/** The line that has most of the words, with them marked. A word has only letters and digits. */
function excerptOf({ text, words }) {
    const pattern = new RegExp(`(?<![\\p{L}\\p{N}])(${words.join("|")})(?![\\p{L}\\p{N}])`, "giu");
    const count = line => new Set(line.toLowerCase().match(pattern)).size;
    const lines = text.split("\n").filter(line => line.trim() !== "");
    const line = lines.reduce((best, one) => (count(one) > count(best) ? one : best), lines[0] ?? "");
    const lead = line.search(pattern) - EXCERPT_LEAD;
    const start = lead > 0 ? line.lastIndexOf(" ", lead) + 1 : 0;
    const end = start + EXCERPT_LENGTH;
    const shown = `${start > 0 ? "… " : ""}${line.slice(start, end)}${end < line.length ? "…" : ""}`;
    return shown.split(pattern).map((part, at) => (at % 2 === 1 ? element("mark", "", part) : part));
}

function resultOf(found) {
    const link = element("a", "", element("h2", "title", found.title), element("p", "excerpt", ...excerptOf(found)));
    link.href = found.href;
    if (found.page !== found.title) link.append(element("p", "page", found.page));
    return element("li", "", link);
}

function addSearch() {
    const input = Object.assign(element("input", ""), { type: "search", placeholder: "Search the manual" });
    input.setAttribute("aria-label", input.placeholder);
    input.setAttribute("aria-keyshortcuts", "Control+K Meta+K");
    const status = element("p", "status");
    status.setAttribute("aria-live", "polite");
    const results = element("ol", "results");
    const search = element("section", "search", input, status, results);
    search.setAttribute("role", "search");
    const sidebar = document.querySelector(".sidebar");
    sidebar.prepend(search);

    let loading;
    const show = (text, found = []) => {
        status.textContent = text;
        results.replaceChildren(...found.slice(0, MOST_RESULTS).map(resultOf));
    };
    input.addEventListener("input", async () => {
        try {
            const find = await (loading ??= loadIndex());
            const found = find(input.value);
            const count = `Found ${found.length} ${found.length === 1 ? "result" : "results"}`;
            if (found.length === 0) show(input.value.trim() === "" ? "" : "No results");
            else show(found.length > MOST_RESULTS ? `${count}; these are the best ${MOST_RESULTS}` : count, found);
        } catch (thrown) {
            console.warn("The manual's search could not be loaded.", thrown);
            loading = undefined;
            show("The search could not be loaded. Check the connection, then type again.");
        }
    });
    // on a narrow screen, Docsify closes the sidebar at any click
    input.addEventListener("click", event => event.stopPropagation());
    document.addEventListener("keydown", event => {
        if (event.key !== "k" || !(event.ctrlKey || event.metaKey)) return;
        event.preventDefault();
        const isHidden = !sidebar.classList.contains("show");
        if (isHidden) document.querySelector(".sidebar-toggle").click();
        // the sidebar takes this long to open, and Docsify gives it the focus first
        setTimeout(() => input.focus(), isHidden ? 250 : 0);
    });
}

window.$docsify.plugins.push(hook => hook.mounted(addSearch));
