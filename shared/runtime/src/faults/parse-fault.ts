import * as v from 'valibot';
import type { ByzantineFault } from './byzantine.js';
import { byzantineFaultSchema } from './byzantine.js';
import type { Fault } from './faults.js';
import { faultSchema, maxDelayMs } from './faults.js';
import type { RunnableProtocol } from './message-mutator.js';
import type { AdversarySpec, SimulatorStrategy } from './strategies.js';
import { byzantineStrategies, getSupportedStrategies, simulatorStrategies } from './strategies.js';

/** Thrown for an invalid fault. The message names the invalid field and describes the expected form. */
export class FaultError extends Error {
  override readonly name = 'FaultError';
}

/** Validates a link or clock fault and fills in defaults. Throws a `FaultError` if it is invalid. */
export function parseFault(given: unknown): Fault {
  const result = v.safeParse(faultSchema, given);
  if (result.success) return result.output;
  const issue = result.issues[0];
  const path = v.getDotPath(issue) ?? 'fault';
  throw new FaultError(
    `${path}: ${issue.message}. Give {kind: 'cut'|'drop'|'delay'|'duplicate', from, to, rate?: 0..1, ms?: 0..${maxDelayMs}}, or {kind: 'clock', node, clockOffsetMs?: -${maxDelayMs}..${maxDelayMs}, rate?: 0.001..10}.`,
  );
}

/** Validates a Byzantine fault and fills in defaults. Throws a `FaultError` if it is invalid. */
export function parseByzantineFault(given: unknown): ByzantineFault {
  const result = v.safeParse(byzantineFaultSchema, given);
  if (result.success) return result.output;
  const issue = result.issues[0];
  throw new FaultError(
    `${v.getDotPath(issue) ?? 'The fault'} is invalid. Give {kind: 'byzantine', node, strategy, plan?}, strategy one of: ${byzantineStrategies.join(', ')}.`,
  );
}

/** Throws a `RangeError` if the protocol does not support one of the behaviours. */
export function requireSupportedBehaviours(
  protocol: RunnableProtocol,
  behaviours: AdversarySpec['strategies'],
): void {
  const { name, mutator } = protocol;
  const supported: readonly SimulatorStrategy[] =
    mutator?.corrupt === undefined ? getSupportedStrategies(protocol) : simulatorStrategies;
  const unsupported = behaviours.find((each) =>
    each === 'manual' ? mutator?.manual === undefined : !supported.includes(each),
  );
  if (unsupported !== undefined)
    throw new RangeError(`${name} does not support the Byzantine behaviour ${unsupported}`);
}
