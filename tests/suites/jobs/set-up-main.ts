/** The process of the setup job. Its argument is a `Needs` as JSON. */
import { DrydockError, messageOf } from "../../../src/shared/errors";
import { setUp, type Needs } from "../../../src/cli/set-up";

try {
    await setUp(JSON.parse(process.argv[2]!) as Needs);
} catch (thrown) {
    if (!(thrown instanceof DrydockError)) throw thrown;
    console.error(`\n${thrown.message}\n${thrown.advice}   [${thrown.code}]`);
    if (thrown.cause !== undefined) console.error(`  because: ${messageOf(thrown.cause)}`);
    process.exitCode = 1;
}
