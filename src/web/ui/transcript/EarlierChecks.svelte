<!-- The transcript's text is English, for whoever gets it. This is what its checks said, in the student's language. -->
<script lang="ts">
    import { textsOf } from "../../../course/checks/outcome";
    import { verdicts } from "../../../course/checks/runner/verdicts";
    import type { ShownCheck } from "../../../course/runner/transcript";
    import { locale, t } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import Sentence from "../lesson/Sentence.svelte";

    let { checks }: { checks: readonly ShownCheck[] } = $props();
    const workbench = getWorkbench();
    let open = $state(false);
    const time = $derived(new Intl.DateTimeFormat(locale(), { dateStyle: "medium", timeStyle: "short" }));

    function heading({ at, step: id, passed }: ShownCheck): string {
        const step = workbench.lesson.lesson.steps.find(one => one.id === id)?.title ?? id;
        return passed
            ? t("{time}, check of “{step}”: passed", { time: time.format(at), step })
            : t("{time}, check of “{step}”: not passed", { time: time.format(at), step });
    }
</script>

<details bind:open>
    <summary>{t("The text is in English. Read what the checks said in your language")}</summary>
    {#each open ? checks : [] as check, index (index)}
        <p>{heading(check)}</p>
        <ul>
            {#each verdicts(check.results) as { result }, place (place)}
                <li><Sentence text={textsOf(result).message} /></li>
            {/each}
        </ul>
    {/each}
</details>

<style>
    details {
        margin-top: 12px;
        font-size: var(--text-m);
        overflow-wrap: anywhere;
    }
    summary {
        width: fit-content;
        cursor: pointer;
    }
    p {
        margin: 10px 0 0;
        color: var(--ink-2);
    }
    ul {
        margin: 2px 0 0;
        padding-left: 20px;
    }
</style>
