import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "../../../src/shared/node/project";

const PLAIN_RENAME = /import \{[^}]*\brename(Sync)?\b[^}]*\} from "node:fs/;

// Linux cannot show the fault: only on Windows does a virus scanner's open file make a rename fail.
test.each(["src/image", "src/hosting/mirror", "src/hosting/site", "src/hosting/portable", "src/classroom/scorm"])(
    "%s renames only with renameWithRetry",
    folder => {
        const modules = readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).filter(path =>
            path.endsWith(".ts"),
        );
        expect(modules.filter(path => PLAIN_RENAME.test(readFileSync(join(root, folder, path), "utf8")))).toEqual([]);
    },
);
