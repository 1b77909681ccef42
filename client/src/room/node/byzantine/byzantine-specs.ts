import type { NodeId } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import {
  type ByzantineBehaviourName,
  type ByzantineSpec,
  type ByzantineStrategy,
  getSupportedStrategies,
} from '@quorate/runtime/faults';
import { QuorateError } from '../../../api/error.js';
import type { RunEntry } from '../../state/index.js';

/** Returns an error if `node` cannot use this Byzantine strategy in the run, or null if it can. */
export function checkByzantineStrategy(
  run: RunEntry,
  node: NodeId,
  strategy: ByzantineBehaviourName,
): QuorateError | null {
  if (!run.servers.includes(node))
    return new QuorateError('unknown-node', `${node} has no server in that run, so it cannot be Byzantine.`);
  const known = getSupportedStrategies(findManifest(run.protocol));
  if (strategy === 'manual' ? run.protocol === 'pbft' : known.includes(strategy)) return null;
  return new QuorateError(
    'bad-fault',
    `${run.protocol} does not support the strategy ${strategy}: use ${known.join(', ')}.`,
  );
}

/**
 * Returns a copy of a node's Byzantine behaviour with one more strategy and the given `plan` number. Nodes
 * with the same `plan` number collude.
 */
export function addByzantineStrategy(
  spec: ByzantineSpec | null,
  strategy: ByzantineStrategy,
  plan: number,
): ByzantineSpec {
  const before = spec?.strategies.filter((each) => each !== 'manual') ?? [];
  return { strategies: before.includes(strategy) ? before : [...before, strategy], plan, colluders: [] };
}

/** Returns the spec without this strategy, or null if no strategy remains. */
export function removeByzantineStrategy(
  spec: ByzantineSpec,
  strategy: ByzantineStrategy,
): ByzantineSpec | null {
  const strategies = spec.strategies.filter((each) => each !== strategy);
  return strategies.length === 0 ? null : { ...spec, strategies };
}

/**
 * Returns the number that identifies the set of nodes with which this node colludes, or null if it does not
 * collude.
 */
export function getCollusionPlanNumber(spec: ByzantineSpec | null): number | null {
  return spec?.strategies.includes('colluding') === true ? spec.plan : null;
}

/** Returns the change that ends those of a node's revealed strategies that `spec` lacks, or null if there are none. */
export function findEndAnnouncement(run: RunEntry | null, node: NodeId, spec: ByzantineSpec | null) {
  const strategies = (run?.revealed ?? []).flatMap((entry) =>
    entry.node === node && !entry.ended && !spec?.strategies.includes(entry.strategy) ? entry.strategy : [],
  );
  return run && strategies.length > 0
    ? ({ kind: 'endByzantine', run: run.id, node, strategies } as const)
    : null;
}

/** Returns the nodes that are publicly known to collude. */
export function listPublicColluders({ revealed }: RunEntry): readonly NodeId[] {
  return revealed.flatMap(({ node, strategy, ended }) => (strategy === 'colluding' && !ended ? node : []));
}

/**
 * Returns the Byzantine behaviour that a node should apply now. The `colluding` strategy is postponed until
 * there are more colluders than the protocol tolerates. A premature attack would fail and also spoil later
 * attempts, for example by causing a view change.
 */
export function getEffectiveByzantineSpec(
  run: RunEntry | null,
  spec: ByzantineSpec | null,
): ByzantineSpec | null {
  if (run === null || spec === null || getCollusionPlanNumber(spec) === null) return spec;
  const manifest = findManifest(run.protocol);
  const tolerated = manifest?.faultModel.maxByzantineNodes?.(run.voters.length) ?? 0;
  return spec.colluders.length > tolerated ? spec : removeByzantineStrategy(spec, 'colluding');
}
