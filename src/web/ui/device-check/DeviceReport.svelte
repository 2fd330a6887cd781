<script lang="ts">
    import { t } from "../../../shared/i18n/translate";
    import { copyText } from "../common/clipboard";
    import { saveFile } from "../common/save-file";
    import Problem from "../forms/Problem.svelte";
    import { Submission } from "../forms/submission.svelte";

    /** The result of the device check as a text that the student passes on. */
    let { lines }: { lines: readonly string[] } = $props();
    const text = $derived(
        [
            `Drydock device check, ${new Date().toISOString().slice(0, 10)}`,
            ...lines,
            `User agent: ${navigator.userAgent}`,
            `CPU threads: ${navigator.hardwareConcurrency}`,
            `Window: ${innerWidth} x ${innerHeight}${navigator.maxTouchPoints > 0 ? ", touch screen" : ""}\n`,
        ].join("\n"),
    );
    const copying = new Submission();
    let isCopied = $state(false);

    async function copy(): Promise<void> {
        isCopied = false;
        await copyText(text);
        isCopied = true;
    }
</script>

<section aria-labelledby="device-report">
    <h2 id="device-report">{t("Report for your instructor")}</h2>
    <p>
        {t("Drydock does not send this report anywhere. If you need help, paste it into a message or attach the file.")}
    </p>
    <pre lang="en">{text}</pre>
    <div>
        <button class="button" onclick={() => copying.run(copy)}>{t("Copy the report")}</button>
        <button class="button" onclick={() => saveFile("drydock-device-check.txt", text, "text/plain")}>
            {t("Download the report")}
        </button>
        <span role="status">{isCopied ? t("Copied") : ""}</span>
    </div>
    <Problem text={copying.problem} />
</section>

<style>
    section {
        display: grid;
        gap: 10px;
    }
    h2 {
        font-size: var(--text-l);
    }
    pre {
        padding: 12px 14px;
        border: 1px solid var(--line);
        border-radius: var(--radius);
        background: var(--chrome);
        overflow-wrap: anywhere;
        white-space: pre-wrap;
    }
    div {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 8px;
    }
</style>
