/**
 * Replaces the registry client of dockerfile-language-service (see vite.config.ts). That one completes tags by asking the
 * real Docker Hub through Node's `https`, which a page does not have.
 */
export class DockerRegistryClient {
    async getTags(): Promise<string[]> {
        return [];
    }
}
