import { t } from "../../shared/i18n/translate";
import { readZip } from "../workspace/transfer/read-zip";
import { select } from "../workspace/transfer/incoming";
import { TOTAL_LIMIT } from "../workspace/workspace";
import { downloadFile, type Network } from "./download";
import { readGitHubFolder } from "./github";
import { readSelection, type LinkFiles } from "./link-files";
import type { Source } from "./source";

/** `course`: a .drydock file, which nothing has read yet. */
export type LinkContent = { workspace: LinkFiles } | { course: Blob };

/** Downloads all of it. `languages`: as for `readZip`. Rejects as `downloadFile`, `readGitHubFolder` and `readZip` do. */
export async function readSource(
    network: Network,
    source: Source,
    languages: readonly string[] = [],
): Promise<LinkContent> {
    if (source.kind === "github") return { workspace: await readGitHubFolder(network, source) };
    const bytes = await downloadFile(network, source.url.href, TOTAL_LIMIT);
    if (source.kind === "course") return { course: new Blob([bytes]) };
    const zip = new File([bytes], t("The file from {host}", { host: source.url.host }));
    const { entries } = await readZip(zip, languages);
    return { workspace: await readSelection(await select(entries, zip.name), { unwrap: true }) };
}
