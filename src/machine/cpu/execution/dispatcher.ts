/** The main loop: it delivers interrupts, calls translated regions, and interprets and counts all other instructions. */
import { decode } from "../decoder/decoder";
import { decoded, LOOKAHEAD } from "../decoder/record";
import type { Host } from "../host";
import { HASH_FACTOR, PAGE_BYTES, QUEUE, QUEUE_LIMIT } from "../layout";
import { pendingSite, voteForTarget } from "../linking/counters";
import { bytesLeftInPage, commitWrite } from "../memory/access";
import { COUNT, TRANSLATED } from "../memory/code-pages";
import { translateAddress } from "../memory/paging";
import { Access, fetchTlb, guardAt, misses, slotAt, slotOffset } from "../memory/tlb";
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
    unspent,
} from "../state";
import { debugTraps, hasBreakpoints, isDebugging, matchBreakpoints, SINGLE_STEP, Watch } from "../system/debug";
import { fault, Vector } from "../system/faults";
import { Cause, deliver, deliverFault, Halt } from "../system/interrupts";
import { statePart } from "../state-area";
import { helper, hostFunction, withTable } from "../wasm/linker";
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
    tailCallIndirect,
    variable,
    when,
    type Label,
    type Place,
} from "../wasm/statements";
import { i32, I32, I64, select, type Value } from "../wasm/value";
import { lookUpEntry } from "./entry-table";
import { callHandler } from "./interpreter";

const { allocate, scratch } = statePart("dispatcher");

/**
 * Takes the address of its first instruction and the depth of the engine's stack, and returns the address of the
 * instruction to run next.
 */
export const REGION = { params: [I64, I32], result: I64 } as const;

/** A region takes this from the budget to have the next instruction interpreted, which spares the usual exit a check. */
export const INTERPRET_NEXT = 2 ** 30;

/** In frames of regions. A linked region that is called from deeper than this returns at once. */
export const DEPTH_LIMIT = 400;

/** A call through the dispatcher takes this many frames. */
const RUN_CALL_DEPTH = 3;

/** Where a call returns to: the address, and the identity of the page that was there. No page has the identity zero. */
interface Return {
    address: Value;
    identity: Value;
}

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
const FETCH_BUFFER = allocate(2 * LOOKAHEAD);

const acknowledgeInterrupt = hostFunction([], I32, (host: Host) => host.bus.acknowledgeInterrupt());

const mustInterpretNext = (): Value => budget.less(-INTERPRET_NEXT / 2);

/** INTERPRET_NEXT stays in the budget. */
function endSlice(): void {
    const request = pin(select(mustInterpretNext(), -INTERPRET_NEXT, 0));
    unspent.set(unspent.add(budget.sub(request)));
    budget.set(request);
}

/** `offset`: of the address's slot, which must be a hit. */
function whenArrived(address: Value, offset: Value, back: Return, arrive: () => void): void {
    when(address.eq(back.address), () => when(guardAt(offset).identity.eq(back.identity), arrive));
}

/** Runs regions while there are any for `address`, and budget. Emits `arrive` for the instruction at `back`. */
function followRegions(address: Place, back: Return, depth: Value, arrive: () => void): void {
    block(stop =>
        loop(next => {
            branchIf(budget.lessOrEqual(0), stop, "unlikely");
            const offset = pin(slotOffset(address, fetchTlb(mode)));
            const slot = slotAt(offset);
            branchIf(misses(slot, address, 1), stop, "unlikely");
            voteForTarget(guardAt(offset).identity.or(address.and(PAGE_BYTES - 1)));
            whenArrived(address, offset, back, arrive);
            lookUpEntry(pin(address.to(I32).add(slot.toProfile)), region => {
                address.set(callIndirect(REGION, region, address, depth));
                branch(next);
            });
        }),
    );
    pendingSite.set(0);
    rip.set(address);
}

/** Apart from `run`, so that engines keep its values in registers. */
const runRegions = withTable(
    helper("runRegions", [I64, I64, I64, I32], undefined, (address, backAddress, identity, depth) =>
        followRegions(address, { address: backAddress, identity }, depth, () => {
            rip.set(address);
            leave();
        }),
    ),
);

/**
 * Runs a guest's call within the region that makes it, which saves looking up a region for the return. Returns the address
 * at which to continue: that of the return, unless the budget is spent. An identity names a page's code and a mode, and
 * dropping a region ends the slice, so the caller is then still valid whatever has run meanwhile.
 */
export const runCall = withTable(
    helper("runCall", [I64, I64, I64, I32], I64, (address, backAddress, identity, depth) => {
        depth.set(depth.add(RUN_CALL_DEPTH));
        when(depth.above(DEPTH_LIMIT), endSlice, "unlikely");
        block(arrived => {
            followRegions(address, { address: backAddress, identity }, depth, () => branch(arrived));
            run(backAddress, identity, depth);
            address.set(rip);
        });
        return address;
    }),
);

/** Emits a tail call to the region at `address`, if the TLB has its page and there is one. */
export function enterRegion(address: Value, depth: Value, tlb: Value): void {
    const slot = slotAt(pin(slotOffset(address, tlb)));
    const enter = (): void =>
        lookUpEntry(pin(address.to(I32).add(slot.toProfile)), region =>
            tailCallIndirect(REGION, region, address, depth),
        );
    when(misses(slot, address, 1).isZero(), enter, "likely");
}

/** Stands for whichever region is at the address. Without one, it returns that address. */
export const anyRegion = withTable(
    helper("anyRegion", [...REGION.params], I64, (address, depth) => {
        when(depth.belowOrEqual(DEPTH_LIMIT), () => enterRegion(address, depth, fetchTlb(mode)), "likely");
        return address;
    }),
);

/**
 * Returns at the `Return` that it is given, or with the budget spent. It ends the slice when the CPU has halted, or the
 * translator should run.
 */
export const run = withTable(
    helper("run", [I64, I64, I32], undefined, (backAddress, identity, depth) => {
        const stop = (): void => {
            endSlice();
            leave();
        };
        /** Whether a region could start at `rip`: control has not simply fallen through to it. */
        const isEntry = variable(i32(1));
        loop(next => {
            const mustInterpret = variable(mustInterpretNext());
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
            const offset = pin(slotOffset(address, fetchTlb(mode)));
            const slot = slotAt(offset);
            const fetchPage = (): void => {
                when(translateAddress(address, fetchAccess).isZero(), deliverAndContinue);
                isEntry.set(1);
            };
            when(misses(slot, address, 1), fetchPage, "unlikely");
            const key = pin(address.to(I32).add(slot.toProfile));
            when(isEntry.and(mustInterpret.isZero()), () => {
                whenArrived(address, offset, { address: backAddress, identity }, () => leave());
                const enter = (): void => {
                    runRegions(address, backAddress, identity, depth);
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
