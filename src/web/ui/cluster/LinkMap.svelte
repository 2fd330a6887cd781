<script lang="ts">
    import { t } from "../../../shared/i18n/translate";
    import type { LinkFault } from "../../../sandbox/network-faults/faults";
    import { getWorkbench } from "../context";
    import { isFaulty, isUp, linkWords, type Link } from "./links";
    import { arrows, places, WIDTH, type Point } from "./places";
    import { shortened } from "./short-names";

    const view = getWorkbench().cluster;
    const map = $derived(places(view.circle));
    const node = (name: string) => view.nodes.find(one => one.name === name)!;

    /** Characters, fewer where many containers stand close together; the list below the picture has the whole name. */
    const longest = $derived(view.nodes.length > 8 ? 6 : 14);
    const shortOf = (name: string) => shortened(view.label(name), longest);
    const widthOf = (name: string) => Math.max(44, shortOf(name).length * 7.6 + 18);
    const middleOf = ({ one, other }: Link): Point => map.mark(one, other);

    function stateWords(name: string): string {
        const { state, addresses } = node(name);
        if (state !== "running") return state;
        if (Object.keys(addresses).length === 0) return t("no network");
        return typeof view.answers(name) === "number" ? t("no response") : "";
    }

    /** The half of the line at the receiver's end shows what happens to what it receives. */
    const halves = (link: Link): [string, string, LinkFault | undefined][] => [
        [link.other, link.one, link.toOne],
        [link.one, link.other, link.toOther],
    ];
    const kindOf = (link: Link, fault: LinkFault | undefined) =>
        link.unplugged || fault?.cut ? "cut" : fault ? "disturbed" : "open";

    function markOf({ toOne, toOther, unplugged }: Link): string {
        if (unplugged || toOne?.cut || toOther?.cut) return "×";
        const delay = Math.max(toOne?.delay ?? 0, toOther?.delay ?? 0);
        const loss = Math.max(toOne?.loss ?? 0, toOther?.loss ?? 0);
        return [
            ...(delay > 0 ? [t("{milliseconds} ms", { milliseconds: delay })] : []),
            ...(loss > 0 ? [`−${Math.round(loss * 100)} %`] : []),
        ].join(" ");
    }

    function onKey(event: KeyboardEvent, act: () => void) {
        if (event.key !== "Enter" && event.key !== " ") return;
        event.preventDefault();
        act();
    }
    const clickLink = (link: Link) => void view.make(view.clickOf(link));

    function labelOf(link: Link): string {
        const action = isFaulty(link)
            ? t("Heal")
            : { cut: t("Cut", undefined, "a network link"), slow: t("Slow down"), lose: t("Lose packets") }[view.tool];
        return t("{one} and {other}: {state}. {action}", {
            one: view.label(link.one),
            other: view.label(link.other),
            state: linkWords(link, view.label),
            action,
        });
    }
</script>

<svg
    viewBox="0 0 {WIDTH} {map.height}"
    role="group"
    aria-label={t("Containers and the links between them. Arrow keys move, Enter changes.")}
    aria-busy={view.busy}
    {@attach arrows}
>
    {#each view.links as link (`${link.one} ${link.other}`)}
        {@const a = map.at(link.one)}
        {@const b = map.at(link.other)}
        {@const middle = middleOf(link)}
        <g
            class="link"
            role="button"
            tabindex="-1"
            aria-label={labelOf(link)}
            onclick={() => clickLink(link)}
            onkeydown={event => onKey(event, () => clickLink(link))}
            {@attach view.tells(() => view.clickOf(link))}
        >
            <line class="reach" x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
            {#each halves(link) as [from, to, fault] (to)}
                {@const end = map.at(to)}
                <line class={kindOf(link, fault)} x1={middle.x} y1={middle.y} x2={end.x} y2={end.y} data-from={from} />
            {/each}
        </g>
    {/each}
    {#each view.nodes as { name, state } (name)}
        {@const { x, y } = map.at(name)}
        {@const width = widthOf(name)}
        {@const words = stateWords(name)}
        <g
            class="node {isUp(node(name)) ? state : 'down'}"
            class:troubled={words !== ""}
            role="button"
            tabindex="-1"
            aria-pressed={view.isSelected(name)}
            aria-label="{view.label(name)}{words === '' ? '' : `, ${words}`}"
            transform="translate({x} {y})"
            onclick={() => view.select(name)}
            onkeydown={event => onKey(event, () => view.select(name))}
        >
            <rect x={-width / 2} y="-16" {width} height="32" rx="16" />
            <text dy="4.5">{shortOf(name)}</text>
            {" "}{#if words !== ""}<text class="state" dy="29">{words}</text>{/if}
        </g>
    {/each}
    <!-- above the containers, which would hide some where there are many -->
    {#each view.links as link (`${link.one} ${link.other}`)}
        {@const mark = markOf(link)}
        {#if mark !== ""}
            {@const { x, y } = middleOf(link)}
            <g class={mark === "×" ? "mark cut" : "mark disturbed"} transform="translate({x} {y})" aria-hidden="true">
                <rect x={-mark.length * 3.4 - 6} y="-9" width={mark.length * 6.8 + 12} height="18" rx="9" />
                <text dy="4">{mark}</text>
            </g>
        {/if}
    {/each}
</svg>

<style>
    svg {
        display: block;
        width: 100%;
        max-width: 460px;
        max-height: max(200px, calc(100cqh - 24px)); /* all of it can be seen in a low pane */
        margin: 0 auto;
        font-family: var(--sans);
        user-select: none;
    }
    text {
        fill: var(--ink);
        font-size: 13px;
        text-anchor: middle;
    }
    .link,
    .node {
        cursor: pointer;
        outline: none;
    }
    line {
        stroke: var(--line-graphic);
        stroke-width: 2;
    }
    line.reach {
        stroke: transparent;
        stroke-width: 18;
    }
    line.cut {
        stroke: var(--fail);
        stroke-dasharray: 3 6;
    }
    line.disturbed {
        stroke: var(--warn);
        stroke-dasharray: 9 4;
    }
    .link:hover line.reach {
        stroke: var(--hover);
    }
    .link:focus-visible line.reach {
        stroke: var(--accent);
        stroke-opacity: 0.35;
    }
    .link:focus-visible line:not(.reach) {
        stroke-width: 5;
    }
    /* a click on it is one on its link */
    .mark {
        pointer-events: none;
    }
    .mark rect {
        fill: var(--paper);
        stroke: currentColor;
    }
    .mark text {
        fill: currentColor;
        font-size: 11px;
        font-weight: 600;
    }
    .mark.cut {
        color: var(--fail);
    }
    .mark.disturbed {
        color: var(--warn);
    }
    .node rect {
        fill: var(--paper);
        stroke: var(--ink-3);
        stroke-width: 1.5;
    }
    .node:hover rect {
        fill: var(--hover);
    }
    .node[aria-pressed="true"] rect {
        fill: var(--accent-soft);
        stroke: var(--accent);
        stroke-width: 2.5;
    }
    .node:focus-visible rect {
        stroke: var(--accent);
        stroke-width: 4;
    }
    .node.troubled rect {
        stroke-dasharray: 4 3;
    }
    .node.down text {
        fill: var(--ink-3);
    }
    text.state {
        fill: var(--fail);
        font-size: 11px;
        paint-order: stroke;
        stroke: var(--paper);
        stroke-width: 3px;
    }
    .node.down text.state,
    .node.paused text.state {
        fill: var(--ink-2);
    }
    svg[aria-busy="true"] .link {
        opacity: 0.6;
    }
</style>
