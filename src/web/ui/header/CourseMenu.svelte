<script lang="ts">
    import { DropdownMenu } from "bits-ui";
    import ChevronDown from "@lucide/svelte/icons/chevron-down";
    import Check from "@lucide/svelte/icons/check";
    import Circle from "@lucide/svelte/icons/circle";
    import CircleDot from "@lucide/svelte/icons/circle-dot";
    import LayoutList from "@lucide/svelte/icons/layout-list";
    import Route from "@lucide/svelte/icons/route";
    import Search from "@lucide/svelte/icons/search";
    import SquareTerminal from "@lucide/svelte/icons/square-terminal";
    import Wrench from "@lucide/svelte/icons/wrench";
    import { t } from "../../../shared/i18n/translate";
    import { PLAYGROUND } from "../../../course/format/lesson-address";
    import { publishedPlaygrounds } from "../../../course/format/playground/playground";
    import ChallengeTag from "../common/ChallengeTag.svelte";
    import { shortDuration } from "../common/format";
    import { getWorkbench } from "../context";

    const workbench = getWorkbench();
    const clusterPlaygrounds = $derived(publishedPlaygrounds(workbench.startPage?.list.playgrounds));
    const current = $derived(workbench.lesson.lesson);
    const part = $derived(workbench.part?.title);

    /** The list is longer than most windows, and gets its height only after it has been placed. */
    function showCurrent(list: HTMLElement) {
        const observer = new ResizeObserver(() =>
            list.querySelector("[aria-current]")?.scrollIntoView({ block: "center" }),
        );
        observer.observe(list);
        return () => observer.disconnect();
    }
</script>

<DropdownMenu.Root
    onOpenChange={open => {
        if (open) void workbench.loadCourse();
    }}
>
    <DropdownMenu.Trigger
        class="menu-trigger course-trigger"
        aria-label={t("Lessons: {lesson}", {
            lesson: part === undefined ? current.title : `${part} / ${current.title}`,
        })}
    >
        {#if part !== undefined}<span class="part">{part}</span><span class="slash" aria-hidden="true">/</span>{/if}
        <span class="title">{current.title}</span>
        <ChevronDown size={15} />
    </DropdownMenu.Trigger>
    <DropdownMenu.Portal>
        <DropdownMenu.Content
            class="menu course-menu"
            preventScroll={false}
            align="start"
            sideOffset={6}
            collisionPadding={12}
        >
            <div class="lessons" {@attach showCurrent}>
                {#each workbench.course?.parts ?? [] as { id, title, lessons } (id)}
                    {@const isCurrent = lessons.some(lesson => lesson.id === current.id)}
                    <DropdownMenu.Group>
                        <DropdownMenu.GroupHeading class="menu-title">{title}</DropdownMenu.GroupHeading>
                        {#each lessons as lesson (lesson.id)}
                            {@const here = lesson.id === current.id}
                            {@const done = workbench.isFinished(lesson.id)}
                            <DropdownMenu.Item
                                class="menu-item"
                                onSelect={() => workbench.openLesson(lesson.id)}
                                aria-current={here ? "page" : undefined}
                            >
                                {#if done}<Check size={15} color="var(--pass)" />{:else if here}<CircleDot
                                        size={15}
                                        color="var(--accent)"
                                    />{:else}<Circle size={15} />{/if}
                                <span>
                                    {lesson.title}{#if lesson.challenge}{" "}<ChallengeTag />{/if}{#if done}<span
                                            class="visually-hidden"
                                        >
                                            {t("(done)")}</span
                                        >{/if}{#if here}<span class="visually-hidden"> {t("(this lesson)")}</span>{/if}
                                    {#if isCurrent}<small>{shortDuration(lesson.minutes)} · {lesson.summary}</small
                                        >{/if}
                                </span>
                            </DropdownMenu.Item>
                        {/each}
                    </DropdownMenu.Group>
                {:else}
                    <DropdownMenu.Item class="menu-item" disabled>{t("Loading the lessons…")}</DropdownMenu.Item>
                {/each}
            </div>
            <DropdownMenu.Separator class="menu-line" />
            {#if current.id !== PLAYGROUND}
                <DropdownMenu.Item class="menu-item" onSelect={() => workbench.openLesson(PLAYGROUND)}>
                    <SquareTerminal size={15} /><span
                        >{t("Playground")}<small>{t("Experiment on your own")}</small></span
                    >
                </DropdownMenu.Item>
            {/if}
            <!-- only from a playground: in a lesson, the menu's room belongs to the lessons -->
            {#each workbench.playground ? clusterPlaygrounds : [] as { id, title, summary } (id)}
                {#if id !== current.id}
                    <DropdownMenu.Item class="menu-item" onSelect={() => workbench.openLesson(id)}>
                        <SquareTerminal size={15} /><span>{title}<small>{summary}</small></span>
                    </DropdownMenu.Item>
                {/if}
            {/each}
            {#if workbench.startPage}
                <DropdownMenu.Item
                    class="menu-item"
                    onSelect={() => setTimeout(() => workbench.startPage && (workbench.startPage.search.shown = true))}
                >
                    <Search size={15} /><span>{t("Search the lessons")}</span>
                </DropdownMenu.Item>
                {#if workbench.course?.drills}
                    <DropdownMenu.Item class="menu-item" onSelect={() => workbench.startPage?.open("practice")}>
                        <Wrench size={15} /><span>{t("Practice", undefined, "page")}</span>
                    </DropdownMenu.Item>
                {/if}
                <DropdownMenu.Item class="menu-item" onSelect={() => workbench.startPage?.open("course")}>
                    <Route size={15} /><span>{t("This course and your progress")}</span>
                </DropdownMenu.Item>
                <DropdownMenu.Item class="menu-item" onSelect={() => workbench.startPage?.open("start")}>
                    <LayoutList size={15} /><span>{t("All courses")}</span>
                </DropdownMenu.Item>
            {/if}
        </DropdownMenu.Content>
    </DropdownMenu.Portal>
</DropdownMenu.Root>

<style>
    :global(.course-trigger) {
        gap: 6px;
        min-width: 0;
        max-width: 520px;
        font-size: var(--text-m);
    }
    /* The lessons scroll, and what is below them stays in sight. */
    :global(.course-menu) {
        display: flex;
        flex-direction: column;
    }
    .lessons {
        min-height: 0;
        overflow-y: auto;
    }
    .part {
        color: var(--ink-3);
        white-space: nowrap;
    }
    .slash {
        color: var(--line-strong);
    }
    .title {
        min-width: 0;
        overflow: hidden;
        color: var(--ink);
        font-weight: 500;
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    @media (max-width: 799px) {
        .part,
        .slash {
            display: none;
        }
    }
</style>
