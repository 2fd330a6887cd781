import { DrydockError } from "../../shared/errors";
import { Lifetime, type Stop } from "../../shared/async/lifetime";
import { msg } from "../../shared/i18n/message";
import type { ContainerDetails, Docker } from "../../machine/docker/docker";
import { CallsWatch, type CallsGuest } from "./calls-watch";
import { ImagesWatch, type ImagesGuest } from "./images-watch";
import { InventoryWatch, type InventoryGuest } from "./inventory-watch";
import type { KubernetesGuest } from "./kubernetes/api";
import { KubernetesWatch } from "./kubernetes/kubernetes-watch";
import { readOpenApi } from "./kubernetes/open-api";
import type { Lab } from "./inspector";

export type LabGuest = InventoryGuest &
    ImagesGuest &
    KubernetesGuest &
    CallsGuest & { docker: { containers: Pick<Docker["containers"], "inspect" | "logs"> } };

/** One for all machines of a session. */
export class LabWatch implements Lab {
    readonly inventory: InventoryWatch;
    readonly images = new ImagesWatch();
    readonly calls = new CallsWatch();
    readonly kubernetes = new KubernetesWatch();
    #guest: LabGuest | undefined;

    /** `visible`: whether anybody can see the page now. */
    constructor(visible: () => boolean) {
        this.inventory = new InventoryWatch(visible);
    }

    /** A guest whose engine answers, until the returned stop is called. */
    start(guest: LabGuest): Stop {
        const lifetime = new Lifetime();
        this.#guest = guest;
        lifetime.add(() => (this.#guest = undefined));
        lifetime.add(this.inventory.start(guest));
        lifetime.add(this.images.start(guest));
        lifetime.add(this.calls.start(guest));
        lifetime.add(this.kubernetes.start(guest));
        return lifetime.end;
    }

    commandStarted(): void {
        this.inventory.commandStarted();
    }

    commandEnded(): void {
        this.inventory.commandEnded();
    }

    async openApi(apiVersion: string): Promise<unknown> {
        if (this.#guest) return readOpenApi(this.#guest, apiVersion);
        throw new DrydockError("lab.no-machine", msg("The cluster is not running."), msg("Wait until it has started."));
    }

    async inspect(container: string, signal?: AbortSignal): Promise<ContainerDetails | undefined> {
        return this.#guest?.docker.containers.inspect(container, signal);
    }

    async log(container: string, tail: number, signal?: AbortSignal): Promise<string> {
        return (await this.#guest?.docker.containers.logs(container, { tail, ...(signal && { signal }) })) ?? "";
    }
}
