import process from 'node:process';
import { describe, expect, it } from 'vitest';
import { pbft } from '../consensus/pbft/index.js';
import type { AnyProtocol, InvariantChecker, NodeId, Signed } from '../core/index.js';
import type { Strategy } from '../faults/index.js';
import { findProtocol } from '../registry.js';
import { faultKinds, runSeed, type SeedReport } from './index.js';

function run(
  protocol: AnyProtocol,
  seed: number,
  nodes: number,
  strategy?: Strategy,
  liar = 'node1',
): SeedReport {
  const club = [liar];
  const liars = new Map(
    strategy === undefined ? [] : [[liar, { strategies: [strategy], plan: seed, club }] as const],
  );
  return runSeed({ protocol, nodes, seed, steps: 1_500, faults: new Set(faultKinds), liars });
}

/** Returns `count` seeds, or three times as many in a full run. */
const seeds = (count: number): number[] =>
  Array.from({ length: process.env['QUORATE_FULL'] === '1' ? 3 * count : count }, (_, i) => i + 1);

describe('an equivocating PBFT replica', () => {
  it.each<Strategy>(['equivocating', 'corrupt-digest', 'targeted'])('is proven Byzantine with the strategy %s', (strategy) => {
    const reports = seeds(4).map((seed) => run(pbft, seed, 4, strategy));
    const proven = reports.filter((report) => report.proven.includes('node1'));
    // In some seeds it is lost, or never becomes primary.
    expect(proven.length).toBeGreaterThanOrEqual(0.75 * reports.length);
    expect(reports.map(({ rule }) => rule)).not.toContain('false-evidence');
  });
});

describe('a Byzantine PBFT replica that does not equivocate', () => {
  it.each<Strategy>(['silent', 'delaying', 'lie-to-clients'])('yields no evidence with the strategy %s', (strategy) => {
    expect(seeds(2).flatMap((seed) => run(pbft, seed, 4, strategy).proven)).toEqual([]);
  });
});

describe('a correct replica', () => {
  it('is never accused, despite its own crashes and Byzantine peers', () => {
    const reports = seeds(6).map((seed) => run(pbft, seed, seed % 3 === 0 ? 7 : 4, 'random'));
    expect(reports.flatMap(({ proven }) => proven).filter((node) => node !== 'node1')).toEqual([]);
  });

  it('causes a false-evidence violation if it is accused', () => {
    const careless: AnyProtocol = {
      ...pbft,
      signed: {
        partsOf: () => [],
        ...pbft.signed,
        exclusive: (statement: Signed<unknown>, voters: readonly NodeId[]) => {
          const said = pbft.signed?.exclusive?.(statement, voters) ?? null;
          return said === null ? null : { what: said.what, slot: 'one for all' };
        },
      },
    };
    expect(run(careless, 1, 4)).toMatchObject({ verdict: 'violated', rule: 'false-evidence' });
  });
});

/**
 * Replaces the protocol's checker with one that records senders that make conflicting claims for one slot.
 */
function listeningTo(protocol: AnyProtocol, contradictions: string[]): AnyProtocol {
  const heard = new Map<string, string>();
  const listen = (node: NodeId, from: NodeId, message: unknown): void => {
    for (const { slot, what } of protocol.rules.sayings?.(message, node) ?? []) {
      const key = `${from} ${slot}`;
      const said = what();
      if ((heard.get(key) ?? said) !== said) contradictions.push(key);
      heard.set(key, said);
    }
  };
  const createChecker = (): InvariantChecker<unknown, unknown> => ({
    rules: [],
    afterStep: (node, _state, event) => {
      if (event.type === 'deliver') listen(node, event.from, event.message);
      return null;
    },
    afterCrash: () => undefined,
  });
  return { ...protocol, rules: { ...protocol.rules, createChecker } };
}

describe('unsigned claims', () => {
  it.each([
    ['raft', 'node1'],
    ['zab', 'node3'],
    ['paxos', 'node1'],
    ['best-effort', 'node1'],
    ['reliable', 'node1'],
    ['gossip', 'node1'],
  ])('in %s, conflict only if their sender equivocates, regardless of crashes', (name, liar) => {
    const protocol = findProtocol(name);
    if (protocol === null) throw new Error(`there is no ${name}`);
    const contradictions: string[] = [];
    for (const seed of seeds(5)) run(listeningTo(protocol, contradictions), seed, 3);
    expect(contradictions).toEqual([]);
    const isHeard = seeds(10).some((seed) => {
      run(listeningTo(protocol, contradictions), seed, 3, 'equivocating', liar);
      return contradictions.length > 0;
    });
    expect(isHeard).toBe(true);
  });
});
