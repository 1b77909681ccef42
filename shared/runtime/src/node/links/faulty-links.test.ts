import { seedRandom } from '@quorate/protocols/core';
import { describe, expect, it } from 'vitest';
import { type FaultInput, parseFault } from '../../faults/index.js';
import { FaultyLinks } from './faulty-links.js';

/** Creates the links of node `a` with the given faults, named f1, f2 and so on. */
function linksWith(...faults: readonly FaultInput[]): FaultyLinks {
  const links = new FaultyLinks('a', seedRandom(1));
  links.replace(faults.map((fault, i) => ({ id: `f${i + 1}`, fault: parseFault(fault) })));
  return links;
}
const there = { from: 'a', to: 'b' } as const;
const back = { from: 'b', to: 'a' } as const;

describe('faults on outgoing messages', () => {
  it('applies faults in order and reports each one that affected the message', () => {
    const links = linksWith({ kind: 'delay', ms: 9, ...there }, { kind: 'duplicate', ...there });
    expect(links.applyOnSend('b')).toEqual({
      copies: 2,
      hits: [{ by: 'duplicate', fault: 'f2' }],
      lostTo: null,
    });
    const lossy = linksWith(
      { kind: 'duplicate', ...there },
      { kind: 'drop', ...there },
      { kind: 'cut', ...there },
    );
    const hits = [
      { by: 'duplicate', fault: 'f1' },
      { by: 'drop', fault: 'f2' },
    ];
    expect(lossy.applyOnSend('b')).toEqual({ copies: 0, hits, lostTo: 'drop' });
    expect(lossy.applyOnSend('c')).toEqual({ copies: 1, hits: [], lostTo: null });
    expect(lossy.counts()).toEqual({ f1: 1, f2: 1 });
  });

  it('affects messages at about the configured rate', () => {
    const links = linksWith(
      { kind: 'drop', rate: 0.5, ...there },
      { kind: 'delay', ms: 1, rate: 0.5, ...back },
    );
    const lost = Array.from({ length: 200 }, () => links.applyOnSend('b').copies).filter(
      (copies) => copies === 0,
    );
    const late = Array.from({ length: 200 }, () => links.delay('b').delayMs).filter((delayMs) => delayMs > 0);
    for (const { length } of [lost, late]) expect(Math.abs(length - 100)).toBeLessThan(40);
  });
});

describe('faults on incoming messages', () => {
  it("adds up the link's delays and ignores other kinds of fault", () => {
    const links = linksWith(
      { kind: 'delay', ms: 20, ...back },
      { kind: 'drop', ...back },
      { kind: 'delay', ms: 5, from: '*', to: 'a' },
      { kind: 'delay', ms: 900, ...there },
    );
    const hits = [
      { by: 'delay', fault: 'f1' },
      { by: 'delay', fault: 'f3' },
    ];
    expect(links.delay('b')).toEqual({ delayMs: 25, hits });
    expect(links.delay('c')).toEqual({ delayMs: 5, hits: hits.slice(1) });
    expect(links.counts()).toEqual({ f1: 1, f3: 2 });
  });

  it('blocks a message only if its own direction is cut', () => {
    const links = linksWith({ kind: 'cut', ...back });
    expect([links.cutOnArrival('b'), links.cutOnArrival('c')]).toEqual([{ by: 'cut', fault: 'f1' }, null]);
    expect([links.isCut('b', 'a'), links.isCut('a', 'b'), links.isPartitionedFrom('b')]).toEqual([
      true,
      false,
      false,
    ]);
  });
});

it('counts a message that a cut blocks on arrival', () => {
  const links = linksWith({ kind: 'cut', ...back });
  expect([links.cutOnArrival('b'), links.cutOnArrival('c')]).toEqual([{ by: 'cut', fault: 'f1' }, null]);
  expect(links.counts()).toEqual({ f1: 1 });
});
