/** Lets a gateway in another process admit the students of a class. It needs no secret: it presents their tokens. */
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";
import type { Access } from "../../hosting/sandboxes/service";
import { ClassClient, fetchAbout } from "../api/client";
import { token } from "../api/fields";

/** Milliseconds. A page gives its connection up after twenty seconds of silence. */
const PATIENCE = 8_000;

const codeOf = (thrown: unknown): string | undefined => (thrown instanceof DrydockError ? thrown.code : undefined);

/** `url`: the class server's. It is first contacted when a page connects, so it may start later. */
export function classAccessAt(url: string): Access {
    const site = url.replace(/\/?$/, "/");
    let classId: string | undefined;
    /** Shared, because each request counts against the student's rate limit. */
    const pending = new Map<string, Promise<string | undefined>>();

    async function ask(credential: string, signal: AbortSignal): Promise<string | undefined> {
        const wasKnown = classId !== undefined;
        try {
            classId ??= (await fetchAbout(site, signal)).id;
            return (await new ClassClient({ site, classId, credential }).call("sandboxOwner", {}, signal)).owner;
        } catch (thrown) {
            if (codeOf(thrown) === "class.signed-out") return undefined;
            if (codeOf(thrown) === "class.foreign") throw foreignName(site, thrown);
            if (codeOf(thrown) !== "class.other-class" || !wasKnown) throw thrown;
            classId = undefined;
            return ask(credential, signal);
        }
    }

    return {
        kind: "class",
        addresses: [],
        git: { site, send: fetch },
        async ownerOf(credential) {
            if (!v.is(token, credential)) return undefined;
            const owner =
                pending.get(credential) ??
                ask(credential, AbortSignal.timeout(PATIENCE)).finally(() => pending.delete(credential));
            pending.set(credential, owner);
            return owner;
        },
    };
}

const foreignName = (site: string, cause: unknown): DrydockError =>
    new DrydockError(
        "class.foreign",
        `The class server does not accept the host name in ${site}.`,
        "Give --sandbox-class an IP address, a name without dots, one that ends in .local, or the class's --address.",
        { cause },
    );
