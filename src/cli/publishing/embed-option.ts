/** --embed-origin, apart from the other options because a portable folder's commands take it too. */

export const embedFlags = { "embed-origin": { type: "string", multiple: true } } as const;

/** `byDefault`: who may embed the site without the option. */
export const embedHelp = (byDefault: string): string =>
    `  --embed-origin ORIGIN  let pages of this origin embed the site; may be repeated. "self" allows no other site, and "any"
                    allows every page, even a file (default: ${byDefault})`;

export const portableEmbedHelp = embedHelp("the origins that were given to `site`, or else self");
