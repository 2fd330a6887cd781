<script lang="ts">
    import ArrowLeft from "@lucide/svelte/icons/arrow-left";
    import ArrowRight from "@lucide/svelte/icons/arrow-right";
    import RotateCw from "@lucide/svelte/icons/rotate-cw";
    import ExternalLink from "@lucide/svelte/icons/external-link";
    import { untrack } from "svelte";
    import { isPlace, VM } from "../../../shared/domain/hosts";
    import { msg } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { hostsOf } from "../../../course/format/cluster-setup/cluster";
    import { getWorkbench } from "../context";
    import Rich from "../translation/Rich.svelte";
    import { parseIngressTarget, parseTarget } from "./preview-view.svelte";

    const workbench = getWorkbench();
    const view = workbench.preview;
    const cluster = $derived(workbench.lesson.lesson.cluster);
    const hosts = $derived(hostsOf(cluster));
    const place = $derived(view.place);
    const address = $derived(place ? (view.hostName ?? `localhost:${place.port}`) + place.path : "");
    const outside = $derived(place && view.bridge.url(place.port, place.path));
    let typed = $state<string>();
    let wrong = $state(false);

    function go(event: SubmitEvent) {
        event.preventDefault();
        const target = parseIngressTarget(typed ?? address, view.ports) ?? parseTarget(typed ?? address, place?.port);
        wrong = target === undefined;
        if (!target) return;
        typed = undefined;
        view.open(target.port, target.path);
    }
</script>

<section class="side-pane" aria-label={t("Preview")}>
    <form class="side-bar" onsubmit={go}>
        <button
            type="button"
            class="icon-button"
            aria-label={t("Back")}
            title={t("Back")}
            disabled={!place}
            onclick={() => view.bridge.go(-1)}><ArrowLeft size={16} /></button
        >
        <button
            type="button"
            class="icon-button"
            aria-label={t("Forward")}
            title={t("Forward")}
            disabled={!place}
            onclick={() => view.bridge.go(1)}><ArrowRight size={16} /></button
        >
        <button
            type="button"
            class="icon-button"
            aria-label={t("Reload the preview")}
            title={t("Reload")}
            disabled={!place}
            onclick={() => view.reload()}><RotateCw size={15} /></button
        >
        <input
            aria-label={t("Address in the machine")}
            placeholder="localhost:5000"
            value={typed ?? address}
            aria-invalid={wrong}
            spellcheck="false"
            autocomplete="off"
            autocapitalize="off"
            inputmode="url"
            oninput={event => {
                typed = event.currentTarget.value;
                wrong = false;
            }}
            onfocus={event => event.currentTarget.select()}
            onkeydown={event => {
                if (event.key === "Escape") typed = undefined;
            }}
            onblur={() => {
                if (!wrong) typed = undefined;
            }}
        />
        {#if outside}
            <a
                class="icon-button"
                href={outside}
                target="_blank"
                rel="noopener"
                aria-label={t("Open in a browser tab")}
                title={t("Open in a browser tab")}><ExternalLink size={15} /></a
            >
        {/if}
    </form>
    {#if wrong}<p class="wrong" role="alert">
            {cluster?.kubernetes
                ? t("Enter a host port, such as 5000 or localhost:5000/path, or a host of an Ingress.")
                : t("Enter a host port, such as 5000 or localhost:5000/path.")}
        </p>{/if}
    <div class="side-body">
        {#if view.problem}
            <div class="nothing">
                <h2>{translate(view.problem.message)}</h2>
                <p>{translate(view.problem.advice)}</p>
            </div>
        {:else if place && view.ended}
            <div class="nothing" role="status">
                <h2>
                    {view.hostName === undefined
                        ? t("Nothing is responding on port {port} any more", { port: place.port })
                        : t("Nothing is responding on {host} any more", { host: view.hostName })}
                </h2>
                {#if view.ended.ingress}
                    <p>
                        <Rich
                            text={msg("The Ingress <code>{name}</code> no longer has a rule for it.", {
                                name: view.ended.container,
                            })}
                        />
                    </p>
                {:else if view.ended.service}
                    <p>
                        <Rich
                            text={msg("The service <code>{name}</code> no longer publishes it.", {
                                name: view.ended.container,
                            })}
                        />
                    </p>
                {:else}
                    <p>
                        <Rich
                            text={msg(
                                "The container <code>{name}</code> has exited. When another one publishes the port, its page appears here.",
                                { name: view.ended.container },
                            )}
                        />
                    </p>
                {/if}
            </div>
        {:else if place}
            {#if view.loading}<div class="loading"></div>{/if}
            <iframe
                aria-busy={view.loading}
                title={view.title || view.hostName || t("Host port {port}", { port: place.port })}
                {@attach frame => untrack(() => view.bridge.attach(frame as HTMLIFrameElement))}
            ></iframe>
        {:else}
            <div class="nothing">
                <h2>{t("Nothing to see yet")}</h2>
                {#if view.ports.length > 0}
                    <p>{t("Choose one of the ports below.")}</p>
                {:else if cluster?.kubernetes}
                    <p>
                        <Rich
                            text={msg(
                                "Create an Ingress or a Service of type <code>NodePort</code>, and open it here.",
                            )}
                        />
                    </p>
                {:else}
                    <p>
                        <Rich
                            text={msg(
                                "Publish a container's port, for example with <code>docker run -p 5000:5000</code>, and open it here.",
                            )}
                        />
                    </p>
                {/if}
            </div>
        {/if}
    </div>
    <div class="ports" role="group" aria-label={t("Published ports")}>
        {#if hosts.length > 0}
            <select
                aria-label={t("Host")}
                value={view.on}
                onchange={({ currentTarget: { value } }) => {
                    if (isPlace(value)) view.choose(value);
                }}
            >
                {#each [...hosts, VM] as name (name)}<option value={name}>{name}</option>{/each}
            </select>
        {/if}
        <span>{view.ports.length > 0 ? t("Ports") : t("No published ports")}</span>
        {#each view.ports as { port, container, ingress } (port)}
            <button
                class:active={place?.port === port}
                aria-current={place?.port === port ? "true" : undefined}
                title={ingress ? `Ingress ${container}` : t("{container}, port {port}", { container, port })}
                onclick={() => view.open(port)}>{ingress?.host ?? port}</button
            >
        {/each}
    </div>
</section>

<style>
    form {
        gap: 1px;
        padding: 0 5px;
    }
    input {
        margin: 0 4px;
    }
    form input[aria-invalid="true"] {
        border-color: var(--fail);
    }
    .wrong {
        padding: 5px 12px;
        background: var(--fail-soft);
        color: var(--fail);
        font-size: var(--text-s);
    }
    iframe {
        position: absolute;
        inset: 0;
        width: 100%;
        height: 100%;
        border: 0;
        background: Canvas; /* as in a tab: white, or what a dark page expects behind it */
    }
    .loading {
        position: absolute;
        inset: 0 0 auto;
        z-index: 1;
        height: 2px;
        background: linear-gradient(90deg, transparent, var(--accent), transparent) 0 0 / 50% 100% repeat-x;
        animation:
            wait 400ms step-end,
            move 1.2s linear infinite;
    }
    /* most pages are there before anybody asks */
    @keyframes wait {
        from {
            opacity: 0;
        }
    }
    @keyframes move {
        to {
            background-position-x: 100%;
        }
    }
    .ports {
        display: flex;
        align-items: center;
        gap: 6px;
        min-height: 32px;
        flex: none;
        padding: 3px 12px;
        border-top: 1px solid var(--line);
        background: var(--chrome);
        color: var(--ink-3);
        font-size: var(--text-s);
        overflow-x: auto;
    }
    .ports :is(button, select) {
        padding: 2px 9px;
        border: 1px solid var(--line-graphic);
        border-radius: 11px;
        background: var(--paper);
        color: var(--ink);
        font-size: var(--text-s);
        font-variant-numeric: tabular-nums;
        white-space: nowrap;
        cursor: pointer;
    }
    .ports button:hover {
        background: var(--hover);
    }
    .ports button.active {
        border-color: var(--accent);
        color: var(--accent);
    }
</style>
