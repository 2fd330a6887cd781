/** What the engine notes of an instruction, in the words of the Dockerfile. */
export function instructionOf(createdBy: string): string {
    const line = createdBy.replace(/\s+/g, " ").trim();
    // the classic builder: "/bin/sh -c #(nop) COPY file:1f2e... in /app "
    const classic = /^\/bin\/sh -c #\(nop\) (.*)$/.exec(line)?.[1];
    if (classic !== undefined) return classic.trim().replace(/^(ADD|COPY) (?:file|dir|multi):\w+ in /, "$1 … ");
    // BuildKit: "RUN /bin/sh -c pip install flask # buildkit"; build arguments come before: "RUN |1 VERSION=3 /bin/sh -c"
    const plain = line.replace(/ # buildkit$/, "");
    const run = /^(?:RUN )?(?:\|\d+ .*?)?\/bin\/(?:ba)?sh (?:-o \w+ |-\w+ )*-c (.*)$/.exec(plain)?.[1];
    return run === undefined ? plain : `RUN ${run}`;
}
