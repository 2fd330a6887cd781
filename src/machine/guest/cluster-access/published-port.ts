import type { Place } from "../../../shared/domain/hosts";

export interface PublishedPort {
    port: number;
    /** Its name, or that of the service. */
    container: string;
    id: string;
    /** A service of a swarm or of Kubernetes publishes it. */
    service?: true;
    /** In a lesson with hosts: where it answers. */
    on?: Place;
}
