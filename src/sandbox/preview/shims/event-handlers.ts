/** Gives the instances of an EventTarget class properties such as `onopen`. */
export function defineEventHandlers(prototype: EventTarget, types: readonly string[]): void {
    for (const type of types) {
        const handlers = new WeakMap<EventTarget, unknown>();
        function listener(this: EventTarget, event: Event): void {
            const handler = handlers.get(this);
            if (typeof handler === "function") Reflect.apply(handler, this, [event]);
        }
        Object.defineProperty(prototype, `on${type}`, {
            configurable: true,
            enumerable: true,
            get(this: EventTarget) {
                return handlers.get(this) ?? null;
            },
            set(this: EventTarget, handler: unknown) {
                handlers.set(this, handler);
                this.addEventListener(type, listener); // adding the same listener again changes nothing
            },
        });
    }
}

/** Puts constants such as `OPEN` on a class and its instances, numbered from 0. */
export function defineStates(owner: { prototype: object }, names: readonly string[]): void {
    const states = Object.fromEntries(names.map((name, index) => [name, index]));
    Object.assign(owner, states);
    Object.assign(owner.prototype, states);
}
