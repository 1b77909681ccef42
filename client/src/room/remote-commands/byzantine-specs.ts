import type { NodeId } from '@quorate/shared/core';
import { type ByzantineSpec, type ByzantineStrategy, supportedStrategies } from '@quorate/shared/faults';
import { findManifest } from '@quorate/shared/manifest';
import { QuorateError } from '../../api/error.js';
import type { RunEntry } from '../document/document.js';

/** Returns an error if `node` cannot use this Byzantine strategy in the run, or null if it can. */
export function checkStrategy(run: RunEntry, node: NodeId, strategy: ByzantineStrategy): QuorateError | null {
  if (!run.servers.includes(node))
    return new QuorateError('unknown-node', `${node} has no server in that run, so it cannot be Byzantine.`);
  const known = supportedStrategies(findManifest(run.protocol)?.mutator);
  if (known.includes(strategy)) return null;
  return new QuorateError(
    'bad-fault',
    `${run.protocol} does not support the strategy ${strategy}: use ${known.join(', ')}.`,
  );
}

/**
 * Returns the spec with one more strategy appended. A node has a single plan, so `plan` replaces the previous
 * one.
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

/** Returns the plan under which a node colludes, or null if it does not. */
export function collusionPlan(spec: ByzantineSpec | null): number | null {
  return spec?.strategies.includes('colluding') === true ? spec.plan : null;
}

/**
 * Returns the behaviour to apply now. Colluders follow the protocol until they outnumber the faults that it tolerates. An earlier
 * attack cannot succeed, and it would depose the primary or leave a replica behind, so that a later one would fail too.
 */
export function activeSpec(run: RunEntry | null, spec: ByzantineSpec | null): ByzantineSpec | null {
  if (run === null || spec === null || collusionPlan(spec) === null) return spec;
  const manifest = findManifest(run.protocol);
  const tolerated =
    manifest?.faultModel.maxByzantineNodes?.(run.voters.length, manifest.parseOptions({})) ?? 0;
  return spec.colluders.length > tolerated ? spec : withoutStrategy(spec, 'colluding');
}

export function isSameSpec(a: ByzantineSpec | null, b: ByzantineSpec | null): boolean {
  if (a === null || b === null) return a === b;
  return (
    a.strategies.join() === b.strategies.join() &&
    a.plan === b.plan &&
    a.colluders.join() === b.colluders.join()
  );
}
