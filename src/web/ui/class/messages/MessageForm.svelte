<!-- The text stays in the field until the server has it. -->
<script lang="ts">
    import type { Snippet } from "svelte";
    import { DrydockError } from "../../../../shared/errors";
    import { msg } from "../../../../shared/i18n/message";
    import { t } from "../../../../shared/i18n/translate";
    import { randomToken } from "../../../../classroom/api/codes";
    import { LIMITS } from "../../../../classroom/api/limits";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { warnIfUnsent } from "../../forms/warn-if-unsent";

    interface Props {
        label: string;
        button?: string;
        send: (draft: { token: string; text: string }) => Promise<unknown>;
        /** Bind it, so that closing the dialog does not discard it. */
        text: string;
        /** A change of this value clears the last error. */
        context?: unknown;
        /** Further fields, before the button. */
        children?: Snippet;
    }
    let { label, button, send, text = $bindable(), context, children }: Props = $props();
    const submission = $derived((void context, new Submission()));
    const hint = $props.id();
    /** Sending the same text again after an error cannot deliver it twice. */
    const draft = $derived({ token: randomToken(), text });

    async function submit(): Promise<void> {
        const sent = draft;
        if (sent.text.length > LIMITS.message)
            throw new DrydockError(
                "class.too-large",
                msg("A message can have at most {limit} characters.", { limit: LIMITS.message }),
                msg("Shorten it, or send it in parts."),
            );
        await send(sent);
        if (text === sent.text) text = "";
    }

    function onkeydown(event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }): void {
        if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) event.currentTarget.form?.requestSubmit();
    }
</script>

<form class="form" onsubmit={submission.submit(submit)}>
    <label class="form-field">
        {label}
        <textarea
            {@attach warnIfUnsent}
            class="form-input"
            rows="3"
            required
            aria-describedby={hint}
            data-first
            bind:value={text}
            {onkeydown}></textarea>
    </label>
    <Problem text={submission.problem} />
    <div class="form-row">
        {@render children?.()}
        <button class="button primary" aria-disabled={submission.busy}
            >{button ?? t("Send", undefined, "button")}</button
        >
        <span class="form-note" id={hint}
            >{text.length > LIMITS.message
                ? t("That is {count, plural, one {# character} other {# characters}} too many.", {
                      count: text.length - LIMITS.message,
                  })
                : t("Put code between lines of ```. Ctrl+Enter sends.")}</span
        >
    </div>
</form>
