<script lang="ts">
    import { untrack } from "svelte";
    import { asDrydockError, textWithAdviceOf, type DrydockError } from "../../../shared/errors";
    import { msg } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { playground, publishedPlaygrounds, shownPlayground } from "../../../course/format/playground/playground";
    import type { Plan } from "../../offline/plan";
    import { Watched } from "../common/watched.svelte";
    import type { CourseOnShow } from "../course-pages/course-list";
    import { lessonsOf } from "../course-pages/way";
    import { topicsOf } from "../practice/topics";
    import DownloadRow from "./DownloadRow.svelte";
    import type { DownloadActions } from "./offline-tools";

    interface Props {
        downloads: DownloadActions;
        courses: readonly CourseOnShow[];
        /** As `CourseList.playgrounds`. */
        clusters?: readonly string[] | undefined;
        /** The lesson that is open. */
        here: string | undefined;
        onadd: () => void;
    }
    let { downloads, courses, clusters, here, onadd }: Props = $props();
    const playgrounds = $derived([shownPlayground(playground), ...publishedPlaygrounds(clusters)]);
    const watched = untrack(() => new Watched(downloads));
    // apart from the progress, which changes far more often
    const wanted = $derived(watched.state.wanted);
    const ready = $derived(watched.state.ready);
    const withDrills = (course: CourseOnShow) => [...lessonsOf(course), ...(course.drills ?? [])];
    const all = $derived(courses.flatMap(withDrills));
    const present = $derived(all.find(({ id }) => id === here));
    const everything = $derived(all.map(({ id }) => id).join(" "));
    let plan = $state.raw<Plan>();
    let trouble = $state.raw<DrydockError>();
    let unfolded = $state<string[]>([]);

    async function measure(lessons: string): Promise<void> {
        trouble = undefined;
        try {
            plan = await downloads.survey([...idsOf(playgrounds), ...lessons.split(" ")]);
        } catch (thrown) {
            trouble = asDrydockError(
                thrown,
                "offline.failed",
                msg("The sizes could not be loaded."),
                msg("Try again."),
            );
        }
    }
    $effect(() => {
        if (everything !== "") void measure(everything);
    });

    const shared = $derived({
        plan,
        wanted,
        ready,
        onadd: (ids: string[]) => {
            onadd();
            void downloads.add(ids);
        },
        onremove: (ids: string[]) => void downloads.remove(ids),
    });
    const idsOf = (lessons: readonly { id: string }[]): string[] => lessons.map(({ id }) => id);
    function toggle(key: string): void {
        unfolded = unfolded.includes(key) ? unfolded.filter(one => one !== key) : [...unfolded, key];
    }
</script>

{#snippet group(key: string, title: string, lessons: readonly { id: string; title: string }[])}
    <DownloadRow
        {...shared}
        level="part"
        {title}
        lessons={idsOf(lessons)}
        fold={{ open: unfolded.includes(key), toggle: () => toggle(key) }}
    />
    {#if unfolded.includes(key)}
        {#each lessons as lesson (lesson.id)}
            <DownloadRow {...shared} level="lesson" title={lesson.title} lessons={[lesson.id]} />
        {/each}
    {/if}
{/snippet}

{#if trouble}
    <p class="trouble" role="status">
        <span>{translate(textWithAdviceOf(trouble))}</span>
        <button class="button" onclick={() => measure(everything)}>{t("Reload sizes")}</button>
    </p>
{:else if !plan}
    <p class="note" role="status">{t("Working out the sizes…")}</p>
{/if}
<div>
    {#if present}
        <DownloadRow
            {...shared}
            level="course"
            title={t("This lesson: {title}", { title: present.title })}
            lessons={[present.id]}
        />
    {/if}
    {#each courses as course (course.id ?? "")}
        <DownloadRow {...shared} level="course" title={course.title} lessons={idsOf(withDrills(course))} />
        {#each course.parts as part (part.id)}
            {@render group(`${course.id ?? ""}/${part.id}`, part.title, part.lessons)}
        {/each}
        {#each topicsOf(course.drills ?? []) as topic (topic.id)}
            {@render group(
                `${course.id ?? ""}/${topic.id}/drills`,
                t("Drills: {topic}", { topic: topic.title }),
                topic.drills,
            )}
        {/each}
    {/each}
    {#each playgrounds as { id, title } (id)}
        <DownloadRow {...shared} level="course" {title} lessons={[id]} />
    {/each}
</div>

<style>
    .note {
        color: var(--ink-3);
    }
    .trouble {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 6px 12px;
        padding: 8px 12px;
        border-radius: var(--radius);
        background: var(--sunken);
    }
    .trouble span {
        flex: 1 1 240px;
    }
</style>
