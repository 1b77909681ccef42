import type { NodeId } from '@quorate/shared/core';
import { type ByzantineSpec, type ByzantineStrategy, getSupportedStrategies } from '@quorate/shared/faults';
import { findManifest } from '@quorate/shared/manifest';
import { QuorateError } from '../../api/error.js';
import type { RunEntry } from '../document/document.js';

/** Returns an error if `node` cannot use this Byzantine strategy in the run, or null if it can. */
export function checkByzantineStrategy(
  run: RunEntry,
  node: NodeId,
  strategy: ByzantineStrategy,
): QuorateError | null {
  if (!run.servers.includes(node))
    return new QuorateError('unknown-node', `${node} has no server in that run, so it cannot be Byzantine.`);
  const known = getSupportedStrategies(findManifest(run.protocol)?.mutator);
  if (known.includes(strategy)) return null;
  return new QuorateError(
    'bad-fault',
    `${run.protocol} does not support the strategy ${strategy}: use ${known.join(', ')}.`,
  );
}

/**
 * Returns a copy of a node's Byzantine behaviour with one more strategy appended. `plan` is the number that
 * colluding nodes share, and replaces the previous one.
 */
export function withStrategy(
  spec: ByzantineSpec | null,
  strategy: ByzantineStrategy,
  plan: number,
): ByzantineSpec {
  const before = spec?.strategies ?? [];
  return { strategies: before.includes(strategy) ? before : [...before, strategy], plan, colluders: [] };
}

/** Returns the spec without this strategy, or null if no strategy remains. */
export function withoutStrategy(spec: ByzantineSpec, strategy: ByzantineStrategy): ByzantineSpec | null {
  const strategies = spec.strategies.filter((each) => each !== strategy);
  return strategies.length === 0 ? null : { ...spec, strategies };
}

/**
 * Returns the plan number that a node shares with the nodes it colludes with, or null if it does not collude.
 */
export function getCollusionPlanNumber(spec: ByzantineSpec | null): number | null {
  return spec?.strategies.includes('colluding') === true ? spec.plan : null;
}

/**
 * Returns the Byzantine behaviour that a node should apply now. The `colluding` strategy is left out until
 * there are more colluders than the protocol tolerates.
 * An earlier attack would fail, and the resulting view change or lagging replica would make a later one fail
 * too.
 */
export function getEffectiveByzantineSpec(
  run: RunEntry | null,
  spec: ByzantineSpec | null,
): ByzantineSpec | null {
  if (run === null || spec === null || getCollusionPlanNumber(spec) === null) return spec;
  const manifest = findManifest(run.protocol);
  const tolerated =
    manifest?.faultModel.maxByzantineNodes?.(run.voters.length, manifest.parseOptions({})) ?? 0;
  return spec.colluders.length > tolerated ? spec : withoutStrategy(spec, 'colluding');
}

export function isSameByzantineSpec(a: ByzantineSpec | null, b: ByzantineSpec | null): boolean {
  if (a === null || b === null) return a === b;
  return (
    a.strategies.join() === b.strategies.join() &&
    a.plan === b.plan &&
    a.colluders.join() === b.colluders.join()
  );
}
