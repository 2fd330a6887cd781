/** Gives the terminal and the status line the build that the VM waits for. */
import { getContext, setContext } from "svelte";
import type { AwaitedPack } from "./awaited-pack";

type VmWait = () => AwaitedPack | undefined;

const VM_WAIT = Symbol("the build that the VM waits for");

export const setVmWait = (wait: VmWait): void => void setContext(VM_WAIT, wait);
export const getVmWait = (): VmWait => getContext<VmWait | undefined>(VM_WAIT) ?? (() => undefined);
