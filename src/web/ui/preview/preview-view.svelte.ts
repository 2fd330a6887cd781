import { DrydockError, messageOf, type ErrorTexts } from "../../../shared/errors";
import { HOSTS, type Place } from "../../../shared/domain/hosts";
import { msg } from "../../../shared/i18n/message";
import type { PreviewBridge, PreviewLocation } from "../../../sandbox/preview/bridge";
import { loopbackOf } from "../../../sandbox/preview/route";
import { Watched } from "../common/watched.svelte";
import type { PublishedPort } from "../../../machine/guest/guest-watch";
import type { Sandbox } from "../sandbox";

export interface Target {
    port: number;
    path: string;
}

/** Parses what a student may type: "5000", ":5000/x", "localhost:5000?x=1", "http://127.0.0.1:5000". undefined for anything else. */
export function parseTarget(text: string, port: number | undefined): Target | undefined {
    const typed = text.trim();
    const [, number, rest] =
        /^(?:https?:\/\/)?(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])?:?(\d{1,5})?([/?#].*)?$/i.exec(typed) ?? [];
    const named = /^(?:https?:\/\/)?(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])\/?$/i.test(typed);
    const chosen =
        number !== undefined
            ? Number(number)
            : named
              ? 80
              : rest !== undefined
                ? typed === rest
                    ? port
                    : 80
                : undefined;
    if (chosen === undefined || chosen < 1 || chosen > 65535) return undefined;
    return { port: chosen, path: rest?.startsWith("/") ? rest : `/${rest ?? ""}` };
}

/**
 * The guest's page that a link in a terminal leads to, whichever name of this computer it uses; undefined for other
 * links.
 */
export function parseLinkTarget(address: string): Target | undefined {
    if (!URL.canParse(address)) return undefined;
    const url = new URL(address);
    const guest = loopbackOf(url);
    return guest && { port: guest.port, path: guest.path + url.hash };
}

/** The page for "shop.test/cart" or "http://shop.test", if an Ingress has that host. */
export function parseIngressTarget(text: string, ports: readonly PublishedPort[]): Target | undefined {
    const [, host, path = ""] = /^(?:https?:\/\/)?([\w.-]+)(?::80)?(?:\/|$|(?=[?#]))(.*)/i.exec(text.trim()) ?? [];
    const port = host && ports.find(({ ingress }) => ingress?.host === host.toLowerCase())?.port;
    return port ? { port, path: `/${path}` } : undefined;
}

/** The preview pane: one frame, its address, and the ports that it could show. */
export class PreviewView {
    #target = $state.raw<Target>();
    #problem = $state.raw<ErrorTexts>();
    /** The container that published the port on show, and does so no more. */
    #ended = $state.raw<PublishedPort>();
    /** What the frame showed when another port was requested. It stays the location until that port responds. */
    #leaving: PreviewLocation | undefined;
    readonly #location: Watched<PreviewLocation | undefined>;
    readonly #loading: Watched<boolean>;
    readonly #ports: Watched<readonly PublishedPort[]>;
    readonly #on: Watched<Place>;

    constructor(
        private readonly sandbox: Sandbox,
        private readonly onShown: () => void,
    ) {
        this.#location = new Watched(sandbox.preview.location);
        this.#loading = new Watched(sandbox.preview.loading);
        this.#ports = new Watched(sandbox.ports);
        this.#on = new Watched(sandbox.cluster.previewOn);
        let before = sandbox.ports.state;
        sandbox.ports.subscribe(now => {
            this.#follow(this.#here(before), this.#here(now));
            before = now;
        });
        sandbox.preview.ready.catch((thrown: unknown) => {
            this.#problem =
                thrown instanceof DrydockError
                    ? thrown.texts
                    : { message: messageOf(thrown), advice: msg("Reload the page.") };
        });
    }

    get bridge(): PreviewBridge {
        return this.sandbox.preview;
    }

    /** The frame's current or requested address; undefined before anything was opened. */
    get place(): Target | undefined {
        const at = this.#location.state;
        const target = this.#target;
        return target && at ? at : target;
    }

    /** If the frame shows a host of an Ingress. */
    get hostName(): string | undefined {
        return (this.#ended ?? this.ports.find(({ port }) => port === this.place?.port))?.ingress?.host;
    }

    get title(): string {
        return this.#location.state?.title ?? "";
    }

    get loading(): boolean {
        return this.#loading.state;
    }

    get ports(): readonly PublishedPort[] {
        return this.#here(this.#ports.state);
    }

    /** In a lesson with hosts: whose ports are shown. */
    get on(): Place {
        return this.#on.state;
    }

    /** Shows the same address on another host. */
    choose(on: Place): void {
        this.sandbox.cluster.previewOn.set(on);
        if (this.place) this.reload();
    }

    get problem(): ErrorTexts | undefined {
        return this.#problem;
    }

    get ended(): PublishedPort | undefined {
        return this.#ended;
    }

    open(port: number, path = "/", on = this.on): void {
        this.sandbox.cluster.previewOn.set(on);
        this.#load({ port, path });
        this.onShown();
    }

    reload(): void {
        if (this.#ended && this.place) this.#load(this.place);
        else this.bridge.reload();
    }

    /** Shows no page any more. */
    close(): void {
        this.sandbox.cluster.previewOn.set(HOSTS[0]);
        this.#target = undefined;
        this.#ended = undefined;
    }

    #here(ports: readonly PublishedPort[]): readonly PublishedPort[] {
        return ports.filter(({ on }) => on === undefined || on === this.on);
    }

    #load(target: Target): void {
        const at = this.#location.state;
        this.#leaving = at?.port === target.port ? undefined : at;
        this.#target = target;
        this.#ended = undefined;
        this.bridge.open(target.port, target.path);
    }

    /** A page of a container that has ended would pass for the answer of the next one. */
    #follow(before: readonly PublishedPort[], now: readonly PublishedPort[]): void {
        if (this.#leaving && this.#leaving === this.#location.state) return;
        const port = this.place?.port;
        const [old, current] = [before, now].map(ports => ports.find(one => one.port === port));
        if (old && !current) this.#ended = old;
        else if (current && (this.#ended || (old && old.id !== current.id))) this.reload();
    }
}
