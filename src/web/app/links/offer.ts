/** Reads a link for the question, and puts its content into a profile of its own once the visitor agrees. */
import { sha256 } from "@noble/hashes/sha2.js";
import { siteUrl } from "../../../shared/browser/site";
import { encodeText, toHex } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { t } from "../../../shared/i18n/translate";
import { newLinkId, openedLinks, saveOpenedLink } from "../../../shared/storage/opened-links";
import { PLAYGROUND, playgroundId } from "../../../course/format/lesson-address";
import { playgroundOf } from "../../../course/format/playground/playground";
import { unpackFiles } from "../../../course/links/inline-files";
import { readLink } from "../../../course/links/link";
import { readSource } from "../../../course/links/read-source";
import { sourceOf } from "../../../course/links/source";
import { addressInLink } from "../../ui/links/addresses";
import type { LinkOffer } from "../../ui/links/link-offer";
import { someNames } from "../../ui/links/words";
import { addressOf, addressOfPage } from "../../ui/routes/address";
import type { Config } from "../startup/config";
import { withNetwork } from "./network";
import { holdLink } from "./pending-link";

/** Downloads and stores nothing. Rejects as `readLink`, `sourceOf` and `unpackFiles` do. */
export async function offerOf(hash: string, config: Config): Promise<LinkOffer> {
    const link = readLink(hash);
    const from =
        "url" in link.content ? sourceOf(link.content.url, siteUrl("")) : await unpackFiles(link.content.files);
    const isCourse = "url" in from && from.kind === "course";
    const { cluster, command } = isCourse ? {} : link;
    const wanted = cluster && playgroundId(cluster);
    const lacksCluster = wanted !== undefined && config.playgrounds?.includes(wanted) === false;
    const playground = playgroundOf(wanted && !lacksCluster ? wanted : PLAYGROUND)!;
    const digest = toHex(sha256(encodeText(isCourse ? from.url.href : hash)));
    const earlier = openedLinks().find(one => one.digest === digest);
    const title =
        "url" in from ? from.url.href : someNames(from.files.map(({ path }) => path)) || t("An empty workspace");

    async function open(run: boolean, signal: AbortSignal): Promise<void> {
        const content =
            "url" in from
                ? await withNetwork(signal, network => readSource(network, from, navigator.languages))
                : { workspace: from };
        const address =
            "course" in content
                ? addressOfPage("course", await courseId(content.course, config))
                : addressOf(playground.id);
        signal.throwIfAborted();
        // a course is updated in place, as a file that is opened again is: progress and files stay
        const id = isCourse && earlier ? earlier.id : newLinkId();
        try {
            await holdLink(id, { ...content, command: run ? command : undefined });
            saveOpenedLink({ id, digest, title, address, at: Date.now() });
        } catch (thrown) {
            throw new DrydockError(
                "link.not-stored",
                msg("The browser does not let this page store the link's files."),
                msg("Allow this site to store data, or free some space, then try again."),
                { cause: thrown },
            );
        }
        location.assign(addressInLink({ id, address }));
    }
    return { from, command, cluster, lacksCluster, memory: playground.requires.memory, earlier, open };
}

/** Rejects with "course.id-taken", and as `unpack` does. */
async function courseId(course: Blob, config: Config): Promise<string> {
    const { id } = await (await import("../courses/unpack")).unpack(course);
    if (config.courses.includes(id))
        throw new DrydockError(
            "course.id-taken",
            msg('This site already has a course with the id "{id}".', { id }),
            msg("Use that one, or ask the link's author for another id."),
        );
    return id;
}
