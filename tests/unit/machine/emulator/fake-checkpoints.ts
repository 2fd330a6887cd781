import type { KeptPoint, KeptPoints, PointLabel, SetAsidePoint } from "../../../../src/machine/checkpoints";

/** Points without machines, in memory. `add` is what `Machine.keep` does. */
export class FakePoints implements KeptPoints {
    #points: KeptPoint[] = [];
    #pages = new Map<string, string>();
    #count = 0;
    unreadable: SetAsidePoint[] = [];

    add(label: PointLabel, page = "", rest: Partial<KeptPoint> = {}): KeptPoint {
        const point = {
            ...label,
            id: `point-${++this.#count}`,
            at: this.#count,
            image: "image",
            bytes: 1,
            ...rest,
        };
        this.#pages.set(point.id, page);
        this.#points = this.#points.filter(
            ({ lesson, step, reason }) =>
                reason === "named" ||
                lesson !== label.lesson ||
                reason !== label.reason ||
                (reason === "step" && step !== label.step),
        );
        this.#points.unshift(point);
        return point;
    }

    async list(): Promise<KeptPoint[]> {
        return [...this.#points];
    }

    async setAside(): Promise<SetAsidePoint[]> {
        return this.unreadable;
    }

    async bytes(): Promise<number> {
        return this.#points.reduce((sum, { bytes }) => sum + bytes, 0);
    }

    async latest(lesson: string): Promise<KeptPoint | undefined> {
        return this.#points.find(point => point.lesson === lesson);
    }

    async page(id: string): Promise<string> {
        return this.#pages.get(id)!;
    }

    async name(id: string, name: string): Promise<void> {
        this.#points = this.#points.map(point => (point.id === id ? { ...point, name, reason: "named" } : point));
    }

    async remove(id: string): Promise<void> {
        this.#points = this.#points.filter(point => point.id !== id);
    }

    async export(id: string): Promise<Blob> {
        return new Blob([JSON.stringify([this.#points.find(point => point.id === id), this.#pages.get(id)])]);
    }

    async import(file: Blob): Promise<KeptPoint> {
        const [point, page] = JSON.parse(await file.text()) as [KeptPoint, string];
        return this.add(point, page, { image: point.image });
    }
}
