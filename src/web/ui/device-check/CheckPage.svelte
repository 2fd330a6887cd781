<script lang="ts">
    import Check from "@lucide/svelte/icons/check";
    import TriangleAlert from "@lucide/svelte/icons/triangle-alert";
    import { onMount } from "svelte";
    import { DrydockError, messageOf } from "../../../shared/errors";
    import { sentences } from "../../../shared/i18n/message";
    import { translate } from "../../../shared/i18n/translate";
    import { plural } from "../common/format";
    import type { CourseListState } from "../course-pages/course-list";
    import { lessonsOf } from "../course-pages/way";
    import Problem from "../forms/Problem.svelte";
    import { addressOf } from "../routes/address";
    import { getDeviceProbe } from "./device";
    import DeviceReport from "./DeviceReport.svelte";
    import { linesOf, memoryOf, verdictOn, type Verdict } from "./verdict";

    let { listed }: { listed: CourseListState } = $props();
    const probe = getDeviceProbe();
    let heading: HTMLElement;
    let running = $state.raw<AbortController>();
    let progress = $state("");
    let verdict = $state.raw<Verdict>();

    async function check(): Promise<void> {
        running = new AbortController();
        const { signal } = running;
        verdict = undefined;
        progress = "Loading and starting a VM…";
        const lessons = listed.courses.flatMap(lessonsOf);
        const speed = await probe
            .measure(signal, () => (progress = "Measuring its speed…"))
            .catch((thrown: unknown) =>
                thrown instanceof DrydockError ? `${thrown.message} ${thrown.advice}` : messageOf(thrown),
            );
        if (signal.aborted) progress = "The check was cancelled.";
        else verdict = verdictOn(await probe.inspect([...new Set(lessons.map(memoryOf))]), speed, lessons);
        running = undefined;
    }
    onMount(() => {
        heading.focus();
        return () => running?.abort();
    });
</script>

<div class="check">
    <h1 tabindex="-1" bind:this={heading}>Check your device</h1>
    <p>
        Lessons run in a virtual machine (VM) inside this tab. The check starts one, measures its speed, and tells you
        which lessons fit. It usually takes less than a minute; keep this tab in front.
    </p>
    {#each listed.troubles as { message, advice }, index (index)}<Problem
            text={translate(sentences(message, advice))}
        />{/each}
    <button class="button primary" disabled={listed.loading} onclick={() => (running ? running.abort() : check())}>
        {running ? "Cancel" : verdict ? "Check again" : "Start the check"}
    </button>
    <div role="status">
        {#if verdict}<h2>{verdict.headline}</h2>{:else}{progress}{/if}
    </div>
    {#if verdict}
        <dl>
            {#each verdict.findings as { subject, text, isProblem } (subject)}
                {@const Icon = isProblem ? TriangleAlert : Check}
                <div>
                    <dt>
                        <Icon size={16} color="var(--{isProblem ? 'warn' : 'pass'})" aria-hidden="true" />
                        {subject}{#if isProblem}<span class="visually-hidden">(problem)</span>{/if}
                    </dt>
                    <dd>{text}</dd>
                </div>
            {/each}
        </dl>
        {#each verdict.groups as { fit, title, lessons } (fit)}
            <details>
                <summary>{title}: {plural(lessons.length, "lesson")}</summary>
                <ul>
                    {#each lessons as lesson (lesson.id)}<li>
                            <a href={addressOf(lesson.id)}>{lesson.title}</a>
                        </li>{/each}
                </ul>
            </details>
        {/each}
        {#if probe.hasSandboxes}
            <p>This site can also run lessons on its server, where your device's speed and memory matter little.</p>
        {/if}
        <DeviceReport lines={linesOf(verdict)} />
    {/if}
</div>

<style>
    .check {
        display: grid;
        gap: 16px;
        max-width: 820px;
        margin: 0 auto;
        overflow-wrap: anywhere;
    }
    h1 {
        font-size: var(--text-xl);
    }
    h2 {
        font-size: var(--text-l);
    }
    p {
        max-width: 70ch;
        color: var(--ink-2);
        font-size: var(--text-prose);
    }
    button {
        justify-self: start;
    }
    dl div {
        display: flex;
        flex-wrap: wrap;
        align-items: start;
        gap: 2px 16px;
        padding: 10px 0;
        border-bottom: 1px solid var(--line);
    }
    dt {
        position: relative;
        display: flex;
        align-items: center;
        gap: 8px;
        width: 9em;
        font-weight: 600;
    }
    dd {
        flex: 1 1 260px;
    }
    summary {
        font-weight: 500;
        cursor: pointer;
    }
    summary,
    li {
        padding: 3px 0;
    }
</style>
