/** Every check kind, registered once. The parser, the linter, the runner and the reference page read this list. */
import { answer } from "./kinds/answer/answer";
import type { CheckKind } from "./check";
import { command } from "./kinds/command/command";
import { compose } from "./kinds/compose/compose";
import { container } from "./kinds/container/container";
import { event } from "./kinds/event/event";
import { exec } from "./kinds/exec/exec";
import { file } from "./kinds/file/file";
import { history } from "./kinds/history/history";
import { http } from "./kinds/http/http";
import { image } from "./kinds/image/image";
import { kubernetes } from "./kinds/kubernetes/kubernetes";
import { link } from "./kinds/link/link";
import { network } from "./kinds/network/network";
import { node } from "./kinds/node/node";
import { script } from "./kinds/script/script";
import { service } from "./kinds/service/service";
import { stack } from "./kinds/stack/stack";
import { test } from "./kinds/test/test";
import { volume } from "./kinds/volume/volume";

const all: readonly CheckKind[] = [
    container,
    image,
    network,
    volume,
    compose,
    node,
    service,
    stack,
    kubernetes,
    http,
    file,
    exec,
    script,
    test,
    history,
    link,
    event,
    command,
    answer,
];

/** By name, in the order of the reference page. */
export const checkKinds: ReadonlyMap<string, CheckKind> = new Map(all.map(kind => [kind.name, kind]));
