/** The options with which `serve`, `class` and `site` publish less than everything. */
import type { Selection } from "../../authoring/selection";
import { isPlayground } from "../../course/format/lesson-address";
import { embedOriginsOf, type EmbedOrigins } from "../../hosting/server/security/embedding";
import { embedFlags, embedHelp } from "./embed-option";

export const publishFlags = {
    only: { type: "string", multiple: true },
    "no-webcontainers": { type: "boolean" },
    ...embedFlags,
} as const;

export const publishHelp = `  --only ID,…       publish only these courses, parts and lessons, such as my-course,containers,images/flask; may be repeated.
                    A --course of which you name nothing is published whole
  --no-webcontainers  do not offer StackBlitz's Node.js in the browser, which needs a licence for commercial use
${embedHelp("self")}`;

export interface PublishSettings {
    only: string[];
    webContainers: boolean;
    embedOrigins?: EmbedOrigins | undefined;
}

export const publishSettings = (values: {
    only?: string[];
    "no-webcontainers"?: boolean;
    "embed-origin"?: string[];
}): PublishSettings => ({
    only: (values.only ?? []).flatMap(list => list.split(",")).map(id => id.trim()),
    webContainers: !values["no-webcontainers"],
    embedOrigins: embedOriginsOf(values["embed-origin"]),
});

/** The fields of config.json that tell the page what is published. */
export const selectionConfig = ({ own, others }: Pick<Selection, "own" | "others">): Record<string, unknown> => ({
    // a drill only if there is no lesson
    first: [...own, ...others]
        .toSorted((one, other) => Number(one.drill ?? false) - Number(other.drill ?? false))
        .find(({ id }) => !isPlayground(id))?.id,
    playgrounds: own.map(({ id }) => id).filter(isPlayground),
});
