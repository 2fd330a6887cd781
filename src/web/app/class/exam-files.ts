/** The files of the student's running exams, which have no URL. */
import { ClassClient } from "../../../classroom/api/client";
import type { FileContent } from "../../../course/format/file-tree";
import { readBack } from "../../../course/format/packaging/written-content";
import { siteUrl } from "../../../shared/browser/site";
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { readAccounts } from "./accounts";

/** By path below the site. Rejects as the client does. */
export async function fetchExamFiles(): Promise<Map<string, FileContent>> {
    const { current } = readAccounts();
    if (!current)
        throw new DrydockError("class.signed-out", msg("This challenge belongs to an exam."), msg("Sign in first."));
    const client = new ClassClient({ site: siteUrl("").href, classId: current.classId, credential: current.token });
    const { files } = await client.call("exam/files", {});
    return new Map(Object.entries(files).map(([path, content]) => [path, readBack(content)]));
}
