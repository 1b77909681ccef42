import {
  type AnyProtocolManifest,
  maxVoters,
  minClusterSpeed,
  type NodeId,
  OptionsError,
  serverInstanceName,
} from '@quorate/protocols/core';
import { findManifest, listProtocolNames } from '@quorate/protocols/manifest';
import {
  type Breakpoint,
  breakpointSchema,
  type ManualStep,
  messageStepKinds,
  type PauseTrigger,
  pauseTriggers,
} from '@quorate/runtime';
import {
  anyNodeWildcard,
  type ByzantineFault,
  type ByzantineFaultInput,
  type ContestedSlot,
  contestedSlotSchema,
  type Fault,
  FaultError,
  type ManualChoice,
  type ManualPlay,
  manualChoiceSchema,
  manualPlaySchema,
  maxFaults,
  parseByzantineFault,
  parseFault,
} from '@quorate/runtime/faults';
import * as v from 'valibot';
import { mapError, QuorateError } from './error.js';
import type { Fault as FaultInput, ManualStepRequest, StartOptions } from './types.js';

/* Validates the arguments of API calls, in a room and in a simulation. Scripts can pass values of any type. */

export function parseFaultOrThrow(fault: unknown): Fault {
  return mapError('bad-fault', FaultError, () => parseFault(fault));
}

/** Validates the arguments of `faults.replace`, and returns the faults to add. */
export function parseFaultReplacement(ids: unknown, faults: unknown): Fault[] {
  if (!Array.isArray(ids) || !Array.isArray(faults))
    throw new QuorateError('bad-fault', 'Pass a list of fault ids and a list of faults.');
  return faults.map(parseFaultOrThrow);
}

export function parseByzantineFaultOrThrow(fault: unknown): ByzantineFault {
  return mapError('bad-fault', FaultError, () => parseByzantineFault(fault));
}

export function checkProtocolOptions(parse: () => unknown): unknown {
  return mapError('bad-options', OptionsError, parse);
}

/**
 * Validates a list of voters and returns it. If no list is given, it uses the `present` nodes, up to the
 * maximum number of voters. Throws a `QuorateError` if the list is invalid.
 */
export function validateVoters(
  given: StartOptions['voters'],
  { known, present }: { readonly known: readonly NodeId[]; readonly present: readonly NodeId[] },
  min: number,
  limit: number,
): NodeId[] {
  const max = Math.min(limit, maxVoters);
  if (given !== undefined && !Array.isArray(given))
    throw new QuorateError('bad-voters', 'Pass a list of node ids, or omit it to use all tabs.');
  const voters = given === undefined ? present.slice(0, max) : [...given];
  for (const voter of voters) {
    if (!known.includes(voter))
      throw new QuorateError('unknown-node', `There is no tab ${String(voter)} in this room.`);
  }
  if (new Set(voters).size !== voters.length)
    throw new QuorateError('bad-voters', 'A voter is listed twice.');
  if (voters.length !== 1 && (voters.length < min || voters.length > max)) {
    throw new QuorateError(
      'bad-voters',
      `Choose ${min} to ${max} voters, or a single tab to try it alone; you chose ${voters.length}.`,
    );
  }
  return voters;
}

/** Returns a speed of at most 1. A value above 1 is read as a slowdown factor. Throws `bad-speed`. */
export function parseSpeed(given: number): number {
  const speed = given > 1 ? 1 / given : given;
  if (typeof given === 'number' && speed >= minClusterSpeed) return speed;
  throw new QuorateError(
    'bad-speed',
    'Use a speed from 1 (real time) down to 1/1000; 1/40 is forty times slower.',
  );
}

/** Throws `bad-fault` if this many faults cannot be active at once. */
export function checkFaultCount(count: number): void {
  if (count > maxFaults)
    throw new QuorateError(
      'bad-fault',
      `At most ${maxFaults} faults can be active at a time. Use '*' for every node, or clear some.`,
    );
}

/** Returns the nodes that a fault refers to. */
export function listFaultNodes(fault: Fault): readonly NodeId[] {
  const ends = fault.kind === 'clock' ? [fault.node] : [fault.from, fault.to];
  return ends.filter((end) => end !== anyNodeWildcard);
}

/** Returns true for a Byzantine fault. Accepts null and undefined, because scripts can pass anything. */
export function isByzantineFault(
  fault: Partial<FaultInput> | null | undefined,
): fault is ByzantineFaultInput {
  return fault?.kind === 'byzantine';
}

export function parseBreakpoint(given: unknown): Breakpoint {
  const result = v.safeParse(breakpointSchema, given);
  if (result.success) return result.output;
  const [issue] = result.issues;
  throw new QuorateError(
    'bad-breakpoint',
    `${v.getDotPath(issue) ?? 'breakpoint'}: ${issue.message}. Give {action: 'hold'|'pause'|'crash', on: {event, …}, nodes?}.`,
  );
}

/** Returns the nodes that a breakpoint refers to. */
export function listBreakpointNodes({ nodes, on }: Breakpoint): readonly string[] {
  const peers = on.event === 'send' ? [on.to, on.exceptTo] : on.event === 'receive' ? [on.from] : [];
  return [nodes, ...peers].flatMap((list) => list ?? []);
}

/**
 * A validated argument of `quorate.step()`: either one event to execute at a paused node, or a protocol event
 * to run until.
 */
export type ValidatedStepInput =
  | { readonly node: string; readonly step: ManualStep }
  | { readonly until: PauseTrigger };

/** Validates the argument of `step`. Throws a `bad-step` `QuorateError` if it is invalid. */
export function validateStepInput(given: ManualStepRequest): ValidatedStepInput {
  // Scripts can pass a value of any type.
  const requested: { readonly [key: string]: unknown } = { ...given };
  const { node, fire, instance = serverInstanceName, until } = requested;
  const milestone = pauseTriggers.find((each) => each === until);
  if (milestone !== undefined) return { until: milestone };
  if (until === undefined && typeof node === 'string') {
    for (const kind of messageStepKinds) {
      const message = requested[kind];
      if (typeof message === 'string') return { node, step: { kind, message } };
    }
    if (typeof fire === 'string' && typeof instance === 'string')
      return { node, step: { kind: 'fire', instance, timer: fire } };
  }
  throw new QuorateError(
    'bad-step',
    `Pass {node, ${messageStepKinds.join(' | ')}: message id}, {node, fire: timer}, or {until: '${pauseTriggers.join("' | '")}'}.`,
  );
}

/** Validates the arguments of `byzantine.deal` for a run, and returns the slot. */
export function parseDeal(
  protocol: string,
  voters: readonly string[],
  players: unknown,
  slot: unknown,
): ContestedSlot {
  if (protocol !== 'pbft') throw new QuorateError('unsupported', 'Only PBFT can be played by hand.');
  if (v.is(v.array(v.picklist(voters)), players) && v.is(contestedSlotSchema, slot)) return slot;
  throw new QuorateError('bad-fault', 'Give a list of replicas and {epoch, sequence, digests: [a, b]}.');
}

/** Validates the arguments of `byzantine.play` for a run. */
export function parseManualPlay(
  protocol: string,
  voters: readonly string[],
  node: string,
  play: unknown,
): ManualPlay {
  if (protocol !== 'pbft') throw new QuorateError('unsupported', 'Only PBFT can be played by hand.');
  const isValid = v.is(manualPlaySchema, play) && play.choices.every(({ to }) => voters.includes(to));
  if (isValid && voters.includes(node)) return play;
  throw new QuorateError('bad-fault', 'Give a replica and {slot, choices, holdsAll?}.');
}

/** Validates the argument of `byzantine.choose` for a run with these voters. */
export function parseManualChoice(voters: readonly string[], choice: unknown): ManualChoice {
  if (v.is(manualChoiceSchema, choice) && voters.includes(choice.to)) return choice;
  throw new QuorateError(
    'bad-fault',
    "Give {phase: 'PrePrepare'|'Prepare'|'Commit', to, request: 0|1|null}.",
  );
}

/**
 * Looks up a protocol's description (its manifest) by name. Throws a `QuorateError` with code
 * `unknown-protocol` if there is none.
 */
export function requireProtocol(name: string | undefined): AnyProtocolManifest {
  const found = findManifest(name ?? '');
  if (found !== null) return found;
  const known = listProtocolNames().join(', ');
  throw new QuorateError('unknown-protocol', `Unknown protocol ${String(name)}. Use one of: ${known}.`);
}
