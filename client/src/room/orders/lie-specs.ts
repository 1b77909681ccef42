import type { NodeId } from '@quorate/shared/core';
import { findFacts } from '@quorate/shared/facts';
import { type LiarSpec, type Strategy, strategiesIn } from '@quorate/shared/faults';
import { QuorateError } from '../../api/error.js';
import type { RunEntry } from '../document/document.js';

/** Returns an error if `node` cannot use this Byzantine strategy in the run, or null if it can. */
export function lieProblem(run: RunEntry, node: NodeId, strategy: Strategy): QuorateError | null {
  if (!run.servers.includes(node))
    return new QuorateError(
      'unknown-node',
      `${node} has no server in that run, so it cannot be Byzantine.`,
    );
  const known = strategiesIn(findFacts(run.protocol)?.forgery);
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
export function moreOf(spec: LiarSpec | null, strategy: Strategy, plan: number): LiarSpec {
  const before = spec?.strategies ?? [];
  return { strategies: before.includes(strategy) ? before : [...before, strategy], plan, club: [] };
}

/** Returns the spec without this strategy, or null if no strategy remains. */
export function lessOf(spec: LiarSpec, strategy: Strategy): LiarSpec | null {
  const strategies = spec.strategies.filter((each) => each !== strategy);
  return strategies.length === 0 ? null : { ...spec, strategies };
}

/** Returns the plan under which a node colludes, or null if it does not. */
export function collusionPlan(spec: LiarSpec | null): number | null {
  return spec?.strategies.includes('colluding') === true ? spec.plan : null;
}

/**
 * Returns the behaviour to apply now. Colluders follow the protocol until they outnumber the faults that it tolerates. An earlier
 * attack cannot succeed, and it would depose the primary or leave a replica behind, so that a later one would fail too.
 */
export function activeSpec(run: RunEntry | null, spec: LiarSpec | null): LiarSpec | null {
  if (run === null || spec === null || collusionPlan(spec) === null) return spec;
  const facts = findFacts(run.protocol);
  const tolerated = facts?.bears.liars?.(run.voters.length, facts.parseOptions({})) ?? 0;
  return spec.club.length > tolerated ? spec : lessOf(spec, 'colluding');
}

export function isSameSpec(a: LiarSpec | null, b: LiarSpec | null): boolean {
  if (a === null || b === null) return a === b;
  return a.strategies.join() === b.strategies.join() && a.plan === b.plan && a.club.join() === b.club.join();
}
