import { serverInstanceName } from '@quorate/shared/core';
import { type ManualStep, type PauseTrigger, pauseTriggers } from '@quorate/shared/runtime';
import { QuorateError } from '../../api/error.js';
import type { ManualStepRequest } from '../../api/types.js';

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
  const { node, deliver, lose, fire, instance = serverInstanceName, until } = requested;
  const milestone = pauseTriggers.find((each) => each === until);
  if (milestone !== undefined) return { until: milestone };
  if (until === undefined && typeof node === 'string') {
    if (typeof deliver === 'string') return { node, step: { kind: 'deliver', message: deliver } };
    if (typeof lose === 'string') return { node, step: { kind: 'lose', message: lose } };
    if (typeof fire === 'string' && typeof instance === 'string')
      return { node, step: { kind: 'fire', instance, timer: fire } };
  }
  throw new QuorateError(
    'bad-step',
    `Pass {node, deliver: message id}, {node, lose: message id}, {node, fire: timer}, or {until: '${pauseTriggers.join("' | '")}'}.`,
  );
}
