import type { SetAsidePoint } from "../../../../../src/machine/checkpoints";
import type { DrydockError } from "../../../../../src/shared/errors";
import { Store } from "../../../../../src/shared/state/store";
import type {
    Difference,
    KeepState,
    KeptMachine,
    KeptMachines,
} from "../../../../../src/web/ui/checkpoints/checkpoints";

const machine: KeptMachine = {
    id: "1",
    lesson: "images/flask",
    step: "build",
    reason: "step",
    at: Date.now(),
    image: "image",
    bytes: 11_300_000,
    older: false,
};

export class FakeKept implements KeptMachines {
    readonly state = new Store<KeepState>({ kind: "resting", at: 1 });
    machines: KeptMachine[] = [machine];
    unreadable: SetAsidePoint[] = [];
    refuses: DrydockError | undefined;
    readonly done: string[] = [];

    list = async () => this.machines;
    setAside = async () => this.unreadable;
    async keep(name: string): Promise<void> {
        if (this.refuses) throw this.refuses;
        this.done.push(`keep ${name}`);
        this.machines = [{ ...machine, id: name, name, reason: "named" }, ...this.machines];
    }
    difference = async (): Promise<Difference> => ({ steps: ["Run it"], files: ["app.py"] });
    goBack = async (id: string) => void this.done.push(`go back to ${id}`);
    async goOn(): Promise<void> {
        if (this.refuses) throw this.refuses;
        this.done.push("go on");
    }
    name = async (id: string, name: string) => void this.done.push(`name ${id} ${name}`);
    async remove(id: string): Promise<void> {
        this.machines = this.machines.filter(one => one.id !== id);
        this.unreadable = this.unreadable.filter(one => one.id !== id);
    }
    export = async () => new Blob();
    import = async () => machine;
    space = async () => ({ machines: 25_000_000, site: { used: 310_000_000, free: 4_000_000_000 } });
}
