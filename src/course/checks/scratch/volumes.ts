/** The anonymous volumes of a scratch run. They outlive `docker compose down`, and nothing on them says whose they are. */
import { removeVolume } from "../../../machine/docker/scratch";
import type { Transport } from "../../../machine/docker/transport";
import type { CheckContext } from "../check";

/** Their names, by engine. */
const known = new WeakMap<object, Set<string>>();

/** The event feed reports the creation of such a volume before anybody can know whose it is. */
export const isScratchVolume = ({ docker }: CheckContext, name: string): boolean =>
    known.get(docker)?.has(name) === true;

export interface VolumeWatch {
    /** Call it when the scratch containers are gone. */
    remove(transport: Transport, signal: AbortSignal): Promise<void>;
    stop(): void;
}

/** The feed leaves out scratch containers, so a new volume that it never reports as mounted holds nothing of the student's. */
export async function watchVolumes({ docker, signal: started }: CheckContext): Promise<VolumeWatch> {
    const students = new Set((await docker.volumes.list(started)).map(one => one.name));
    const created: string[] = [];
    let missedEvents = false;
    const stop = docker.events(
        ({ type, action, id }) => {
            if (type === "volume" && action === "mount") students.add(id);
            if (type === "volume" && action === "create") created.push(id);
        },
        () => (missedEvents = true),
    );
    const isOurs = (name: string) => !missedEvents && /^[0-9a-f]{64}$/.test(name) && !students.has(name);
    return {
        stop,
        async remove(transport, signal) {
            const left = (await docker.volumes.list(signal)).map(one => one.name).filter(isOurs);
            known.set(docker, new Set([...(known.get(docker) ?? []), ...created.filter(isOurs), ...left]));
            for (const name of left) await removeVolume(transport, name, signal);
        },
    };
}
