/** Names of images in commands and compose files; those in a Dockerfile are in course/format/requirements/base-images.ts. */
import { parseCommand, splitLine } from "../../course/checks/shell/command-line";
import type { YamlFile } from "../../course/format/yaml/yaml-file";

/** `used`: images that the line's commands start from; `made`: names that they give to images. */
export function imagesOfLine(line: string): { used: string[]; made: string[] } {
    const used: string[] = [];
    const made: string[] = [];
    for (const { verb, flags, words } of splitLine(line).map(parseCommand)) {
        const does = verb.join(" ");
        const [first, second] = words;
        if (/^docker (?:run|create|pull)$/.test(does) && first !== undefined) used.push(first);
        if (/^docker (?:buildx )?build$/.test(does))
            made.push(...flags.flatMap(flag => (flag.startsWith("-t=") ? flag.slice("-t=".length) : [])));
        if (/^docker (?:tag|commit|import)$/.test(does) && second !== undefined) made.push(second);
    }
    return { used, made };
}

export interface ServiceImage {
    ref: string;
    line: number;
    /** The service builds it. */
    built: boolean;
}

/** Of a compose file. */
export function imagesOfServices(file: YamlFile): ServiceImage[] {
    const services = Object(Object(file.value).services) as object;
    return Object.entries(services).flatMap(([name, service]) => {
        const { image, build } = Object(service) as { image?: unknown; build?: unknown };
        if (typeof image !== "string") return [];
        return [{ ref: image, line: file.lineOf(["services", name, "image"]), built: build !== undefined }];
    });
}
