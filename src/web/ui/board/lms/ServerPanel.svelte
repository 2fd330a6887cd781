<script lang="ts">
    import { onMount, tick } from "svelte";
    import { english } from "../../../../shared/i18n/translate";
    import type { Platform } from "../../../../classroom/api/lti";
    import { lacksDeployment } from "../../../../classroom/api/shared-issuers";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";
    import InvitationForm from "./InvitationForm.svelte";
    import PlatformForm from "./PlatformForm.svelte";
    import { Polled } from "./polled.svelte";

    const view = getBoardView();
    const submission = new Submission();
    const server = new Polled(() => view.client.call("board/lms/server", {}));
    onMount(() => server.start());
    let editing = $state.raw<{ platform?: Platform }>();
    let manual = $state<HTMLElement>();

    async function ondone(): Promise<void> {
        await server.refresh();
        editing = undefined;
        await tick();
        manual?.focus();
    }

    const remove = ({ issuer, clientId }: Platform): Promise<void> =>
        submission.run(() => view.client.call("board/lms/remove-platform", { issuer, clientId }).then(ondone));
</script>

<div class="form">
    {#if server.value && editing}<PlatformForm site={server.value.site} platform={editing.platform} {ondone} />
    {:else if server.value}
        {@const { site, platforms, classes } = server.value}
        <h3>Connect an LMS (LTI 1.3)</h3>
        {#if !site.startsWith("https:")}
            <p>
                An LMS needs this server at a public https address, but it is at {site}. Set the address with
                <code>--address</code>.
            </p>
        {/if}
        <InvitationForm />
        <div><button class="button" bind:this={manual} onclick={() => (editing = {})}>Register manually</button></div>
        {#if platforms.length > 0}
            <h3>Registrations</h3>
            <ul>
                {#each platforms as platform (`${platform.issuer}\n${platform.clientId}`)}
                    <li class="form-row">
                        <p class="name">
                            <b><bdi>{platform.name}</bdi></b>
                            <span class="form-note">{platform.issuer} · client {platform.clientId}</span>
                            {#if lacksDeployment(platform)}
                                <strong class="incomplete"
                                    >Its launches are refused until you add a deployment ID.</strong
                                >
                            {/if}
                        </p>
                        <button
                            class="button"
                            aria-label="Edit {platform.name}"
                            onclick={() => (editing = { platform })}>Edit</button
                        >
                        <ConfirmButton
                            label="Remove"
                            warning="Its links stop working, and its grades wait. Its classes and their work stay."
                            confirm="Remove it"
                            onconfirm={() => remove(platform)}
                        />
                    </li>
                {/each}
            </ul>
        {/if}
        <h3>Classes</h3>
        <ul>
            {#each classes as { id, title, issuer, students } (id)}
                <li>
                    <a href="#class={id}"><bdi>{title}</bdi></a>
                    <span class="form-note"
                        >{english("{count} {count, plural, one {student} other {students}}", { count: students })} · {issuer ??
                            "no LMS"} · ID {id.slice(0, 8)}</span
                    >
                </li>
            {/each}
        </ul>
    {:else if !server.problem}<p role="status">Loading…</p>{/if}
    <Problem text={submission.problem ?? server.problem} />
</div>

<style>
    .incomplete {
        display: block;
        color: var(--fail);
        font-weight: 500;
    }
    .name {
        flex: 1 1 240px;
    }
</style>
