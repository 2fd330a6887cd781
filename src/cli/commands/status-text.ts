/** What `status` prints for people. */
import { aboutTime, timeLeft } from "../../shared/text/estimate";
import { seconds } from "../../image/builder/stage-runner/reporter";
import { CLUSTERS, isLargeKind, type LargeKind } from "../../course/format/cluster-setup/registry";
import type { BuildStatus, Part } from "../build/build-status";
import { packsSeconds } from "../build/costs";

/** false: no such row. */
type Row = readonly [what: string, detail: string] | false;

/** Columns before a row's detail. */
const INDENT = 23;

/** As many words as fit into the rest of 100 columns. */
const LINE = /\S.{0,76}(?= |$)|\S+/g;

/** Nothing if it has no rows. */
function section(title: string, rows: readonly Row[]): string[] {
    const lines = rows
        .filter(row => row !== false)
        .map(([what, detail]) => `  ${what}`.padEnd(INDENT) + detail.match(LINE)?.join(`\n${" ".repeat(INDENT)}`));
    return lines.length > 0 ? [[title, ...lines].join("\n")] : [];
}

const namesOf = <Name extends string>(parts: readonly Part<Name>[]): Name[] => parts.map(({ name }) => name);
const titleOf = ({ name }: Part<LargeKind>): string => `${CLUSTERS[name].title} cluster`;

export function describeStatus(status: BuildStatus): string {
    const { image, building, packs, lessonCheckpoints: checkpoints, clusters } = status;
    const built = namesOf(packs.filter(pack => pack.built));
    return [
        ...section("Ready", [
            image.state === "ready" && ["VM image", `${image.id}${image.origin ? `, from ${image.origin}` : ""}`],
            built.length > 0 && ["Packs", built.join(", ")],
            checkpoints.built > 0 && ["Lesson checkpoints", `${checkpoints.built} of ${checkpoints.total}`],
            ...clusters.map((one): Row => one.built && [titleOf(one), "with its checkpoint"]),
        ]),
        ...section(
            "Being built",
            building.map(({ description, elapsedSeconds, secondsLeft }): Row => [
                `for ${seconds(elapsedSeconds * 1000)}`,
                secondsLeft === undefined ? description : `${description}, ${timeLeft(secondsLeft)}`,
            ]),
        ),
        ...(status.canBuild ? describeRest(status, built) : describeMissing(status)),
    ].join("\n\n");
}

function describeRest(status: BuildStatus, built: readonly string[]): string[] {
    const { image, packs, lessonCheckpoints, clusters } = status;
    function packsRow(isListed: (pack: Part) => boolean, words: string): Row {
        // a large cluster's pack counts with its checkpoint
        const names = namesOf(packs.filter(one => !one.built && isListed(one) && !isLargeKind(one.name)));
        return names.length > 0 && ["Packs", `${aboutTime(packsSeconds(names, built))}${words}: ${names.join(", ")}`];
    }
    const clusterRow = (one: Part<LargeKind>): Row => [
        titleOf(one),
        `${aboutTime(one.seconds)} (image prepare ${one.name})`,
    ];
    const unbuilt = clusters.filter(one => !one.built);
    return [
        ...section("Not built yet. `npm run drydock -- start` builds these, in this order", [
            image.state !== "ready" && [
                "VM image",
                aboutTime(image.seconds) + (image.state === "outdated" ? " at most; its sources have changed" : ""),
            ],
            packsRow(one => one.background, ""),
            lessonCheckpoints.seconds > 0 && [
                "Lesson checkpoints",
                `${aboutTime(lessonCheckpoints.seconds)}, with Swarm and faster pulls`,
            ],
            ...unbuilt.map((one): Row => one.background && [titleOf(one), aboutTime(one.seconds)]),
        ]),
        ...section("Built only when asked, in the page or with `npm run drydock -- …`", [
            ...unbuilt.filter(one => !one.background).map(clusterRow),
            packsRow(one => !one.background, " for all (image build NAME, or a pull)"),
        ]),
    ];
}

function describeMissing({ image, site, packs, clusters }: BuildStatus): string[] {
    if (image.origin === undefined) return [`\`npm run drydock -- start\` takes the VM image of ${site}.`];
    const lacking = namesOf(packs.filter(pack => !pack.built));
    return section("Not in this image. The site that it comes from can add these with `--pack NAME`", [
        lacking.length > 0 && ["Packs", lacking.join(", ")],
        ...clusters.map((one): Row => !one.built && [titleOf(one), `--pack ${one.name}`]),
    ]);
}
