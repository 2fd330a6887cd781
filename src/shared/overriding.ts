/** `target` with some methods replaced. The others stay bound to it, because they use its private fields. */
export const overriding = <T extends object>(target: T, methods: NoInfer<Partial<T>>): T =>
    new Proxy(target, {
        get(_, key) {
            const value: unknown = Reflect.get(Object.hasOwn(methods, key) ? methods : target, key);
            return typeof value === "function" ? (value.bind(target) as unknown) : value;
        },
    });
