/** The options of `bundle` that are about frozen projects. */
import type { parseArgs } from "node:util";
import { mirrorFlags } from "../../mirror";

export const projectFlags = {
    course: { type: "string" },
    name: { type: "string" },
    memory: { type: "string" },
    wait: { type: "string" },
    "no-start": { type: "boolean" },
    "stand-ins": { type: "boolean" },
    native: { type: "boolean" },
    ...mirrorFlags,
} as const;

export type ProjectValues = ReturnType<typeof parseArgs<{ options: typeof projectFlags }>>["values"] & {
    json: boolean;
};

export const projectHelp = `A whole project, frozen into your course (docs/reference/frozen-projects.md). This needs no new VM image:

  add project FOLDER     build and start its Compose file or Dockerfile once in a VM, through the mirror, and store all that it
                         fetches in the course. It then runs without a network. Run it again to update
    --course FOLDER      the course (default: the one that FOLDER is in)
    --name NAME          its name in the course (default: the folder's, or its path in the course)
    --stand-ins          substitute similar images for those that neither the catalogue nor the mirror has
    --wait SECONDS       the started project is complete when it has fetched nothing for so long (default 60)
    --no-start           only build it, and pull its images
    --memory MB          the VM's memory
    --native             build AS ROOT ON THIS COMPUTER'S KERNEL, as \`exec --native\` does. Only for projects that you trust
    --mirror-from, --mirror-allow, --mirror-size   as for \`serve --mirror\`
  list --course FOLDER   list the course's projects
  remove project NAME... --course FOLDER`;
