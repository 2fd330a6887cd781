import type { Section } from "../components";
import { goBuildOf } from "./go-program";

/** A program of Drydock's own, with what is compiled into it; none if it is not written in Go. */
export function ownProgram(title: string, program: Buffer | undefined): Section[] {
    const build = program && goBuildOf(program);
    if (!build) return [];
    const remark = `Drydock's own, compiled with Go ${build.go} (BSD-3-Clause) and these modules. Each has its licence in its source.`;
    return [{ title, remark, components: build.modules }];
}
