/** Whether a .dockerignore file excludes some paths from the build context and keeps others. */
import { msg } from "../../../../shared/i18n/message";
import { around, firstLines, type Fail } from "../../outcome";
import { fail } from "./failures";
import { decidingRule, parseRules, type Rule } from "./ignore-rules";

interface Wanted {
    path: string;
    ignores?: string[] | undefined;
    keeps?: string[] | undefined;
}

export function ignoreProblem({ path, ignores = [], keeps = [] }: Wanted, content: string): Fail | undefined {
    if (ignores.length + keeps.length === 0) return undefined;
    const rules = parseRules(content);
    const place = ({ line }: Rule) => ({ excerpt: around(content, line), at: { path, line } });
    const malformed = rules.find(rule => rule.tokens === undefined);
    if (malformed)
        return fail("file.bad-ignore-pattern", {
            message: msg(
                "Line {line} of {path} is not a valid pattern, so every build fails. Correct it or remove it, and save.",
                { line: malformed.line, path },
            ),
            expected: msg("a valid pattern"),
            found: malformed.text,
            ...place(malformed),
        });
    for (const name of ignores) {
        const rule = decidingRule(rules, name);
        if (rule && !rule.isException) continue;
        return fail("file.not-ignored", {
            message: rule
                ? msg(
                      "Line {line} of {path}, `{pattern}`, puts {file} back into the build context. The last matching line wins: change that line or the order, and save.",
                      { line: rule.line, path, pattern: rule.text, file: name },
                  )
                : msg(
                      "No line of {path} matches {file}, so it is still in the build context. Add its path or a pattern for it, and save.",
                      { path, file: name },
                  ),
            expected: msg("{file} excluded", { file: name }),
            found: msg("{file} included", { file: name }),
            ...(rule ? place(rule) : { excerpt: firstLines(content) }),
        });
    }
    for (const name of keeps) {
        const rule = decidingRule(rules, name);
        if (!rule || rule.isException) continue;
        return fail("file.ignored", {
            message: msg(
                "Line {line} of {path}, `{pattern}`, excludes {file}, which must stay in the build context. Make the pattern narrower or add `!{file}` below it, and save.",
                { line: rule.line, path, pattern: rule.text, file: name },
            ),
            expected: msg("{file} included", { file: name }),
            found: msg("{file} excluded", { file: name }),
            ...place(rule),
        });
    }
    return undefined;
}
