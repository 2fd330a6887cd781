/** The main loop: it delivers interrupts, calls translated regions, and interprets and counts all other instructions. */
import { decode } from "../decoder/decoder";
import { decoded, LOOKAHEAD } from "../decoder/record";
import type { Host } from "../host";
import { HASH_FACTOR, PAGE_BYTES, QUEUE, QUEUE_LIMIT, allocateState } from "../layout";
import { bytesLeftInPage, commitWrite } from "../memory/access";
import { COUNT, TRANSLATED } from "../memory/code-pages";
import { translateAddress } from "../memory/paging";
import { Access, fetchTlb, misses, slotAt, slotOffset } from "../memory/tlb";
import {
    budget,
    controlFlags,
    dr6,
    Flag,
    gpr,
    Gpr,
    halted,
    interruptRequest,
    interruptShadow,
    mode,
    rip,
    scratch,
    unspent,
} from "../state";
import { debugTraps, hasBreakpoints, isDebugging, matchBreakpoints, SINGLE_STEP, Watch } from "../system/debug";
import { fault, Vector } from "../system/faults";
import { Cause, deliver, deliverFault, Halt } from "../system/interrupts";
import { helper, hostFunction, type Callable } from "../wasm/linker";
import {
    block,
    branch,
    branchIf,
    callIndirect,
    cell,
    copyBytes,
    leave,
    leaveIf,
    loop,
    pin,
    variable,
    when,
    type Label,
    type Place,
} from "../wasm/statements";
import { i32, I32, I64, select, type Value } from "../wasm/value";
import { lookUpEntry } from "./entry-table";
import { callHandler } from "./interpreter";

/** Takes the address of its first instruction, and returns that of the instruction to run next. */
export const REGION = { params: [I64], result: I64 } as const;

/** A region takes this from the budget to have the next instruction interpreted, which spares the usual exit a check. */
export const INTERPRET_NEXT = 2 ** 30;

/** No instruction has this key. */
export const NO_RETURN = 0;

export const profiling = {
    /** How often an instruction is interpreted before it is queued. Below COUNT, or nothing is translated. */
    threshold: scratch(4),
    /** The number of keys in QUEUE. */
    queued: scratch(4),
    /** How many more times queued instructions are interpreted before the translator runs. */
    delay: scratch(4),
    interpreted: scratch(4),
};

/** Holds an instruction that crosses pages. */
const FETCH_BUFFER = allocateState(2 * LOOKAHEAD);

const acknowledgeInterrupt = hostFunction([], I32, (host: Host) => host.bus.acknowledgeInterrupt());

const withTable = (callable: Callable): Callable => {
    Object.assign(callable.source, { usesTable: true });
    return callable;
};

/** Each takes a few frames of the engine's stack. */
const CALL_DEPTH_LIMIT = 128;
const callDepth = scratch(4);

function endSlice(): void {
    unspent.set(unspent.add(budget));
    budget.set(0);
}

/** Runs regions while there are any for `address`, and budget. Emits `arrive` for the instruction with `returnKey`. */
function followRegions(address: Place, returnKey: Value, arrive: () => void): void {
    block(stop =>
        loop(next => {
            branchIf(budget.lessOrEqual(0), stop, "unlikely");
            const slot = slotAt(pin(slotOffset(address, fetchTlb(mode))));
            branchIf(misses(slot, address, 1), stop, "unlikely");
            const key = pin(address.to(I32).add(slot.toProfile));
            when(key.eq(returnKey), arrive);
            lookUpEntry(key, region => {
                address.set(callIndirect(REGION, region, address));
                branch(next);
            });
        }),
    );
    rip.set(address);
}

/** Apart from `run`, so that engines keep its values in registers. */
const runRegions = withTable(
    helper("runRegions", [I64, I32], undefined, (address, returnKey) =>
        followRegions(address, returnKey, () => {
            rip.set(address);
            leave();
        }),
    ),
);

/**
 * Runs a guest's call within the region that makes it, which saves looking up a region for the return. Returns the address
 * at which to continue: that of the instruction with `returnKey`, unless the budget is spent. A key names a physical page
 * and a mode, and dropping a region ends the slice, so the caller is then still valid whatever has run meanwhile.
 */
export const runCall = withTable(
    helper("runCall", [I64, I32], I64, (address, returnKey) => {
        const depth = pin(callDepth);
        when(depth.eq(CALL_DEPTH_LIMIT), endSlice, "unlikely");
        callDepth.set(depth.add(1));
        block(arrived => {
            followRegions(address, returnKey, () => branch(arrived));
            run(returnKey);
            address.set(rip);
        });
        callDepth.set(depth);
        return address;
    }),
);

/**
 * Returns at the instruction with `returnKey`, or with the budget spent. It ends the slice when the CPU has halted, or the
 * translator should run.
 */
export const run = withTable(
    helper("run", [I32], undefined, returnKey => {
        const stop = (): void => {
            endSlice();
            leave();
        };
        /** Whether a region could start at `rip`: control has not simply fallen through to it. */
        const isEntry = variable(i32(1));
        loop(next => {
            const mustInterpret = variable(budget.less(-INTERPRET_NEXT / 2));
            when(mustInterpret, () => budget.set(budget.add(INTERPRET_NEXT)), "unlikely");
            leaveIf(budget.lessOrEqual(0).and(mustInterpret.isZero()));
            const deliverAndContinue = (): void => {
                deliverFault();
                budget.set(budget.sub(1));
                isEntry.set(1);
                branch(next);
            };

            const attend = (): void => {
                when(halted.eq(Halt.TripleFault), stop);
                const isInterrupted = pin(interruptRequest.and(controlFlags.and(Flag.Interrupt).ne(0)));
                when(isInterrupted.and(rip.ne(interruptShadow).or(halted)), () => {
                    deliver(acknowledgeInterrupt(), Cause.External, rip);
                    deliverAndContinue();
                });
                when(halted, stop);
                interruptShadow.set(0);
                mustInterpret.set(mustInterpret.or(isInterrupted).or(isDebugging().ne(0)));
                when(isDebugging(), () => beginDebugging(deliverAndContinue));
            };
            when(interruptRequest.or(halted).or(isDebugging()), attend, "unlikely");

            const address = pin(rip);
            const fetchAccess = select(mode, Access.Fetch | Access.User, Access.Fetch);
            const slot = slotAt(pin(slotOffset(address, fetchTlb(mode))));
            const fetchPage = (): void => {
                when(translateAddress(address, fetchAccess).isZero(), deliverAndContinue);
                isEntry.set(1);
            };
            when(misses(slot, address, 1), fetchPage, "unlikely");
            const key = pin(address.to(I32).add(slot.toProfile));
            when(isEntry.and(mustInterpret.isZero()), () => {
                leaveIf(key.eq(returnKey));
                const enter = (): void => {
                    runRegions(address, returnKey);
                    branch(next);
                };
                when(cell(1, key).and(TRANSLATED), () => lookUpEntry(key, enter));
            });

            const bytes = pin(address.to(I32).add(slot.toLinear));
            decode(bytes, mode);
            const room = pin(bytesLeftInPage(address));
            const fetchRest = (): void => {
                const rest = translateAddress(address.add(room.to(I64)), fetchAccess);
                when(rest.isZero(), deliverAndContinue);
                copyBytes(FETCH_BUFFER, bytes, room);
                copyBytes(room.add(FETCH_BUFFER), rest, LOOKAHEAD);
                decode(FETCH_BUFFER, mode);
                decoded.interpreted.set(1);
            };
            when(decoded.length.above(room), fetchRest, "unlikely");
            count(key, isEntry.and(mustInterpret.or(decoded.interpreted).isZero()));

            const following = pin(address.add(decoded.length.to(I64)));
            gpr(Gpr.Ip).set(following);
            const target = callHandler();
            when(fault.raised, deliverAndContinue, "unlikely");
            commitWrite();
            rip.set(target);
            budget.set(budget.sub(1));
            const startsPage = target
                .to(I32)
                .and(PAGE_BYTES - 1)
                .isZero();
            isEntry.set(target.ne(following).or(mustInterpret).or(decoded.interpreted.ne(0)).or(startsPage));
            when(
                debugTraps.or(controlFlags.and(Flag.Resume)),
                () => endDebugging(following, deliverAndContinue),
                "unlikely",
            );
            continueUnlessTranslatorIsDue(isEntry, next);
        });
        endSlice();
    }),
);

/** An instruction that a region has already is counted less often, because another region would repeat that code. */
const RECOUNT = { beyond: 4, every: 8 };

function count(key: Value, isEntry: Value): void {
    const profile = cell(1, key);
    const runs = pin(profile.and(COUNT));
    const isSampled = profiling.interpreted.mul(HASH_FACTOR).below(2 ** 32 / RECOUNT.every);
    const counts = profile.and(TRANSLATED).isZero().or(isSampled);
    profile.set(profile.add(runs.below(select(counts, COUNT - 1, RECOUNT.beyond))));
    profiling.interpreted.set(profiling.interpreted.add(1));
    when(isEntry.and(runs.aboveOrEqual(profiling.threshold)), () => {
        profiling.delay.set(profiling.delay.sub(1));
        when(runs.ne(COUNT).and(profiling.queued.below(QUEUE_LIMIT)), () => {
            profile.set(profile.or(COUNT));
            cell(4, profiling.queued.shl(2), QUEUE).set(key);
            profiling.queued.set(profiling.queued.add(1));
        });
    });
}

function continueUnlessTranslatorIsDue(isEntry: Value, next: Label): void {
    branchIf(isEntry.and(profiling.delay.less(0)).isZero(), next, "likely");
}

function deliverDebugTrap(then: () => void): void {
    dr6.set(dr6.and(~15).or(debugTraps));
    debugTraps.set(0);
    deliver(Vector.Debug, Cause.External, rip);
    then();
}

function beginDebugging(deliverAndContinue: () => void): void {
    debugTraps.set(0);
    when(hasBreakpoints().ne(0).and(controlFlags.and(Flag.Resume).isZero()), () => {
        matchBreakpoints(rip, 1, Watch.Execute);
        when(debugTraps, () => deliverDebugTrap(deliverAndContinue));
    });
    debugTraps.set(select(controlFlags.and(Flag.Trap), SINGLE_STEP, 0));
}

function endDebugging(following: Value, deliverAndContinue: () => void): void {
    // RF lasts for the instruction to which IRET has returned
    when(decoded.interpreted.isZero().or(rip.eq(following)), () => controlFlags.set(controlFlags.and(~Flag.Resume)));
    when(debugTraps, () => deliverDebugTrap(deliverAndContinue));
}
