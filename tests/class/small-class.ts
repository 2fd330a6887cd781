/** `class` for the site in the first argument, which needs neither a VM image nor a built page. */
import { join } from "node:path";
import { parseArgs } from "node:util";
import { DrydockError } from "../../src/base/errors";
import { classFlags, classSettings } from "../../src/cli/class-command/options";
import { runClass } from "../../src/cli/class-command/run";

const { values, positionals } = parseArgs({ options: classFlags, allowPositionals: true });
try {
    await runClass(classSettings(values), { dist: positionals[0]!, image: join(positionals[0]!, "vm") });
} catch (thrown) {
    console.error(thrown instanceof DrydockError ? `${thrown.message} [${thrown.code}]` : thrown);
    process.exitCode = 1;
}
