/** A class starts on the compiled base: a later change would make every student download another one. */
import { DrydockError } from "../../../shared/errors";
import { aboutTime } from "../../../shared/text/estimate";
import { currentImage } from "../../../image/store/current-image";
import { canAddPacks, withBuilder } from "../../build/builder";
import { compilable, dueToCompile, partNames, warnOfPrebuilt } from "../../build/compiled-base";
import { compileSeconds, secondBaseSeconds } from "../../build/costs";
import { causeOf } from "../../build/failures";

/** A build that fails, as in a room without internet, does not stop the class. Rejects as `currentImage` does. */
export async function useCompiledBase(): Promise<void> {
    const image = await currentImage();
    const due = await dueToCompile(image);
    if (due.length > 0 && (await canAddPacks(image))) {
        const time = aboutTime(compileSeconds(due) + secondBaseSeconds);
        console.error(
            `Building Drydock's own ${partNames(due)} first, once: ${time}. To start at once with Debian's, set DRYDOCK_COMPILE=none.`,
        );
        try {
            // locked: new pins would build every pack again
            await withBuilder((builder, building) =>
                builder.image({ packs: [], compile: compilable(), locked: true }, building),
            );
        } catch (thrown) {
            if (thrown instanceof DrydockError && thrown.code === "image.interrupted") throw thrown;
            console.error(`That failed: ${causeOf(thrown)}`);
        }
    }
    await warnOfPrebuilt(await currentImage());
}
