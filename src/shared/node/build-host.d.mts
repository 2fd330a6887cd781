/** The parts of a DrydockError; undefined if this computer can build the VM image. */
export function whyNoBuild(): { code: string; message: string; advice: string } | undefined;
