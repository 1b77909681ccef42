import type { TraceEvent } from '@quorate/shared/trace';
import { describe, expect, it } from 'vitest';
import type { ClusterMember } from '../members.js';
import { countReceivedCopy, type GossipStatsByMessage, relativeMessageRedundancy } from './gossip-stats.js';
import { linkKey, overlayLinksOf, passiveViewOf } from './overlay.js';

const none = (): number => 0;

function member(
  id: string,
  detail: { readonly [name: string]: string },
  look: ClusterMember['look'] = 'running',
) {
  return { id, look, node: { observation: { detail } } } as unknown as ClusterMember;
}

describe('gossip overlay', () => {
  it('includes a link that either end reports, prefers eager to lazy, and ignores crashed nodes', () => {
    const links = overlayLinksOf([
      member('a', { eager: 'b', lazy: 'c' }),
      member('b', { eager: '', lazy: 'a' }),
      member('c', { eager: '', lazy: 'a' }),
      member('d', { eager: 'a b c', lazy: '' }, 'crashed'),
    ]);
    expect(Object.fromEntries(links ?? [])).toEqual({
      [linkKey('a', 'b')]: 'eager',
      [linkKey('c', 'a')]: 'lazy',
    });
  });

  it('returns a node’s passive view, which is empty for a crashed node', () => {
    const views = { eager: 'b', lazy: '', passive: 'c d' };
    expect([...passiveViewOf(member('a', views))]).toEqual(['c', 'd']);
    expect([...passiveViewOf(member('a', { ...views, passive: '' }))]).toEqual([]);
    expect([...passiveViewOf(member('a', views, 'crashed'))]).toEqual([]);
    expect([...passiveViewOf(member('a', { pending: '1' }))]).toEqual([]);
  });

  it('returns no overlay if no node reports eager and lazy peers', () => {
    expect(overlayLinksOf([member('a', { pending: '1' })])).toBeNull();
    expect(overlayLinksOf([])).toBeNull();
  });
});

describe('gossip statistics', () => {
  const copy = (message: string, round: number, entries = 1): TraceEvent & { type: 'delivered' } =>
    ({
      type: 'delivered',
      info: { kind: 'Gossip', epoch: 0, entries, summary: { message, round } },
    }) as unknown as TraceEvent & { type: 'delivered' };

  it('counts the copies and hops of a broadcast and ignores announcements', () => {
    let all: GossipStatsByMessage = new Map();
    for (const event of [copy('m', 0), copy('m', 2), copy('m', 1), copy('m', 9, 0), copy('n', 0)])
      all = countReceivedCopy(all, event, none);
    expect(all.get('m')).toEqual({ copies: 3, hops: 3, isUnsure: false, missedBefore: 0 });
    expect(all.get('n')?.hops).toBe(1);
  });

  it('computes the redundancy only when all copies are known, so that it is never negative', () => {
    const spread = { copies: 3, hops: 3, isUnsure: false, missedBefore: 0 };
    expect(relativeMessageRedundancy(spread, 3, 0)).toBe(0.5);
    expect(relativeMessageRedundancy(spread, 4, 0)).toBe(0);
    expect(relativeMessageRedundancy(spread, 5, 0)).toBeNull();
    expect(relativeMessageRedundancy(spread, 3, 1)).toBeNull();
    // Events that were missing before the broadcast do not matter, so a page opened late still gets a result.
    expect(relativeMessageRedundancy({ ...spread, missedBefore: 7 }, 3, 7)).toBe(0.5);
    expect(relativeMessageRedundancy({ ...spread, copies: 0 }, 1, 0)).toBeNull();
  });

  it('reports no redundancy after a repair message that may have carried the broadcast', () => {
    const repair = {
      type: 'delivered',
      info: { kind: 'Repair', epoch: 0, entries: 2, summary: { messages: 2, more: false } },
    } as unknown as TraceEvent & { type: 'delivered' };
    const all = countReceivedCopy(countReceivedCopy(new Map(), copy('m', 1), none), repair, none);
    const spread = all.get('m');
    expect(spread).toMatchObject({ copies: 1 });
    expect(spread && relativeMessageRedundancy(spread, 2, 0)).toBeNull();
    expect(countReceivedCopy(all, copy('n', 1), none).get('n')).toMatchObject({ isUnsure: false });
  });

  it('keeps statistics for only the latest 100 broadcasts', () => {
    let all: GossipStatsByMessage = new Map();
    for (let i = 0; i < 150; i++) all = countReceivedCopy(all, copy(`m${i}`, 1), none);
    expect(all.size).toBe(100);
    expect(all.has('m149')).toBe(true);
  });
});
