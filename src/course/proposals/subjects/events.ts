/** What happened and left no trace: a container that ran with --rm, a restart, a push. */
import type { DockerEvent } from "../../../machine/docker/docker";
import { opensShell } from "../container-shell";
import { changedFields, type Draft, type Fields } from "../draft";
import type { Recorded } from "../guest-state";
import { isGeneratedName, isVolatile } from "../volatile";
import { isOfCompose, ownExitCode } from "./containers";

export function eventDrafts(events: readonly DockerEvent[], { before, after, typed, commands }: Recorded): Draft[] {
    return events.flatMap(({ type, action, id, attributes }) => {
        const { name = "", image = "", exitCode } = attributes;
        const draft = (wanted: Fields, grades: Draft["grades"] = "event"): Draft => ({
            kind: "event",
            fields: { type, action, attributes: changedFields(wanted) },
            grades,
        });
        if (type === "image" && !isVolatile(name)) {
            if (action === "push") return draft({ name }, "state");
            return action === "tag" && before.images.some(({ tags }) => tags.includes(name)) ? draft({ name }) : [];
        }
        if (type !== "container") return [];
        const isNamed = !isGeneratedName(name, typed);
        const earlier = before.containers.find(one => one.name === name);
        if (earlier && isNamed) {
            const stays = after.containers.some(one => one.name === name && one.state === earlier.state);
            // "start" also accepts a stop and a start for a restart
            return stays && ["create", "start", "pause", "oom"].includes(action) ? draft({ name }) : [];
        }
        const isLeft = isNamed && after.containers.some(one => one.id === id);
        if (earlier || isLeft || isVolatile(image) || !["die", "oom"].includes(action)) return [];
        if (isOfCompose(attributes) && isNamed) return draft({ name });
        return draft({ image, exitCode: commands.some(opensShell) ? undefined : ownExitCode(Number(exitCode)) });
    });
}
