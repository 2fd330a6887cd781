import { expect, test } from "vitest";
import { attributeLayers } from "../../../../src/image/builder/formats/image-history";

const setting = (text: string) => ({ created_by: `/bin/sh -c #(nop) ${text}`, empty_layer: true });

test("each layer stands on the instructions that made its files, and CMD has none", () => {
    const history = [
        setting("ADD file:1d58 in / "),
        { created_by: '/bin/sh -c #(nop) CMD ["bash"]' },
        setting("ARG VERSION"),
        {
            created_by:
                "|1 VERSION=1.6 /bin/sh -c --mount=type=bind,source=a,target=/a --mount=type=bind,source=b sh /a",
            empty_layer: true,
        },
        setting("COPY file:9851 in /usr/local/bin/ "),
        setting("ENV A=1     B=2"),
        { created_by: '/bin/sh -c #(nop) CMD ["memcached"]', comment: "FROM debian:trixie-slim" },
        { created_by: "the layer of alpine-like:latest" },
    ];
    expect(attributeLayers(history)).toEqual([
        { created_by: "ADD file:1d58 in /" },
        { created_by: 'CMD ["bash"]', empty_layer: true },
        { created_by: "ARG VERSION", empty_layer: true },
        { created_by: "RUN sh /a; COPY file:9851 in /usr/local/bin/", comment: "FROM debian:trixie-slim" },
        { created_by: "ENV A=1 B=2", empty_layer: true },
        { created_by: 'CMD ["memcached"]', empty_layer: true },
        { created_by: "the layer of alpine-like:latest" },
    ]);
});

test("a build of settings alone keeps its layer, so that lines and layers still match", () => {
    const history = [setting("ENV A=1"), { created_by: '/bin/sh -c #(nop) CMD ["sh"]' }];
    expect(attributeLayers(history).map(({ empty_layer }) => empty_layer)).toEqual([true, undefined]);
});
