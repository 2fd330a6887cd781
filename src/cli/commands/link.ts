/** `link FOLDER`: what Share makes in the page, from a folder. */
import { parseArgs } from "node:util";
import { folderEntries } from "../../classroom/grades/projects/entries";
import { plainName } from "../../course/format/read/names";
import { packFiles } from "../../course/links/inline-files";
import { writeLink, type Link } from "../../course/links/link";
import { readSelection } from "../../course/links/link-files";
import { sourceOf } from "../../course/links/source";
import { select } from "../../course/workspace/transfer/incoming";
import { CLUSTER_KINDS } from "../../shared/domain/cluster-kinds";
import { asDrydockError, DrydockError } from "../../shared/errors";
import { callerPath } from "../../shared/node/caller-path";
import { usage } from "../../shared/node/usage";
import { shellWord } from "../../shared/text/shell-word";
import type { Command } from "../command";

const CLUSTERS = CLUSTER_KINDS.filter(kind => kind !== "hosts");
const LOCAL_SITE = "http://localhost:5173/";

export const link: Command = {
    name: "link",
    summary: "make a share link that opens a folder's files",
    help: `npm run drydock -- link FOLDER|URL [--site URL] [--run COMMAND] [--cluster KIND]

Prints a link that opens the folder's files in a playground (docs/reference/links.md). The files are in the link itself, so nothing
is uploaded, and anybody who has it can read them, .env included. .git, node_modules and symbolic links are left out. For a folder
that is too large, or a course, give the https address of a zip, a GitHub repository or a .drydock file instead.

  --site URL      the Drydock site that opens it (default: ${LOCAL_SITE})
  --run COMMAND   a command that the visitor is offered
  --cluster KIND  start that playground's cluster: ${CLUSTERS.join(", ")}`,

    async run(argv) {
        const text = { type: "string" } as const;
        const { values, positionals } = parseArgs({
            args: argv,
            allowPositionals: true,
            options: { site: { ...text, default: LOCAL_SITE }, run: text, cluster: text },
        });
        const [source] = positionals;
        if (source === undefined || positionals.length > 1) throw usage("link", "name one folder or address");
        const site = URL.parse(values.site);
        if (!site || !/^https?:$/.test(site.protocol)) throw usage("link", "--site takes an http or https address");
        const cluster = CLUSTERS.find(kind => kind === values.cluster);
        if (values.cluster !== undefined && !cluster) throw usage("link", `--cluster takes ${CLUSTERS.join(", ")}`);
        const content = /^https?:\/\//.test(source) ? { url: source } : await contentOf(source);
        if ("url" in content) sourceOf(content.url, site);
        site.hash = "";
        console.log(site.href + writeLink({ content, cluster, command: values.run }));
        return 0;
    },
};

async function contentOf(folder: string): Promise<Link["content"]> {
    const entries = await folderEntries(callerPath(folder)).catch((thrown: unknown) => {
        throw asDrydockError(thrown, "link.no-folder", `There is no folder ${folder}.`, "Name the one to share.");
    });
    const names = entries.map(({ path }) => plainName(path.split("/").at(-1)!));
    if (names.includes("part.yaml") || (names.includes("lesson.md") && names.includes("checks.yaml")))
        throw new DrydockError(
            "link.course",
            `${folder} holds lessons, and a link to its files would show their solutions and hidden checks.`,
            `Pack the course with \`npm run drydock -- course pack ${shellWord(folder)}\`, put that file on your site, and give \`link\` its address.`,
        );
    const files = await readSelection(await select(entries, folder));
    if (files.leftOut.length > 0) console.error(`Left out: ${files.leftOut.join(", ")}.`);
    return { files: await packFiles(files) };
}
