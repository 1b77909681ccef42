import { serverInstance } from '@quorate/shared/core';
import { type ManualStep, type Milestone, milestones } from '@quorate/shared/runtime';
import { QuorateError } from '../../api/error.js';
import type { StepInput } from '../../api/types.js';

/** A validated `step` argument: an event to execute at one node, or a milestone to run until. */
export type CheckedStep =
  | { readonly node: string; readonly step: ManualStep }
  | { readonly until: Milestone };

/** Validates the argument of `step`. Throws a `bad-step` `QuorateError` if it is invalid. */
export function checkStep(given: StepInput): CheckedStep {
  // Scripts can pass a value of any type.
  const requested: { readonly [key: string]: unknown } = { ...given };
  const { node, deliver, lose, fire, instance = serverInstance, until } = requested;
  const milestone = milestones.find((each) => each === until);
  if (milestone !== undefined) return { until: milestone };
  if (until === undefined && typeof node === 'string') {
    if (typeof deliver === 'string') return { node, step: { kind: 'deliver', message: deliver } };
    if (typeof lose === 'string') return { node, step: { kind: 'lose', message: lose } };
    if (typeof fire === 'string' && typeof instance === 'string')
      return { node, step: { kind: 'fire', instance, timer: fire } };
  }
  throw new QuorateError(
    'bad-step',
    `Pass {node, deliver: message id}, {node, lose: message id}, {node, fire: timer}, or {until: '${milestones.join("' | '")}'}.`,
  );
}
