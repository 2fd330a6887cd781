import type { Section } from "../components";
import { goBuildOf } from "./go-program";

/** A program that Drydock compiles, with what is compiled into it; none if it is not written in Go. */
export function ownProgram(title: string, program: Buffer | undefined, whose?: string): Section[] {
    const build = program && goBuildOf(program);
    if (!build) return [];
    const remark = `${whose === undefined ? "Drydock's own, compiled" : `${whose} Built`} with Go ${build.go} (BSD-3-Clause) and these modules. Each has its licence in its source.`;
    return [{ title, remark, components: build.modules }];
}
