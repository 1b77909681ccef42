import type { MessageDisplayInfo } from '@quorate/shared/core';
import { describe, expect, it } from 'vitest';
import { linkKey } from '../../model/layout/diagram-style.js';
import type { Member } from '../../model/membership/member.js';
import {
  recordBroadcastCopy,
  relativeMessageRedundancy,
  type SpreadByBroadcast,
} from '../../model/view-state/spread-stats.js';
import { protocolViews } from '../registry.js';
import { getFirstCopyLinks, getOverlayLinks, getPassiveView } from './overlay.js';

function member(id: string, detail: { readonly [name: string]: string }, look: Member['look'] = 'running') {
  return { id, look, node: { observation: { detail } } } as unknown as Member;
}

describe('gossip overlay', () => {
  it('draws a link as eager (carrying full messages) if either end reports it as eager', () => {
    const links = getOverlayLinks([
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
    expect([...getPassiveView(member('a', views))]).toEqual(['c', 'd']);
    expect([...getPassiveView(member('a', { ...views, passive: '' }))]).toEqual([]);
    expect([...getPassiveView(member('a', views, 'crashed'))]).toEqual([]);
    expect([...getPassiveView(member('a', { pending: '1' }))]).toEqual([]);
  });

  it('draws no overlay for a protocol whose nodes report no gossip peers', () => {
    expect(getOverlayLinks([member('a', { pending: '1' })])).toBeNull();
    expect(getOverlayLinks([])).toBeNull();
  });
});

describe('gossip statistics', () => {
  const { identifyCopy = () => expect.fail('gossip identifies no copies') } = protocolViews.gossip.trace;
  const record = (all: SpreadByBroadcast, info: MessageDisplayInfo) =>
    recordBroadcastCopy(all, info, identifyCopy, () => 0);
  const copy = (message: string, round: number, entries = 1): MessageDisplayInfo => ({
    kind: 'Gossip',
    epoch: 0,
    entries,
    summary: { message, round },
  });

  it('counts the received copies and the hops of a broadcast, ignoring messages that only announce it', () => {
    let all: SpreadByBroadcast = new Map();
    for (const event of [copy('m', 0), copy('m', 2), copy('m', 1), copy('m', 9, 0), copy('n', 0)])
      all = record(all, event);
    expect(all.get('m')).toEqual({ copies: 3, hops: 3, isUnsure: false, missedBefore: 0 });
    expect(all.get('n')?.hops).toBe(1);
  });

  it('computes a broadcast’s message redundancy only if every copy was counted', () => {
    const spread = { copies: 3, hops: 3, isUnsure: false, missedBefore: 0 };
    expect(relativeMessageRedundancy(spread, 3, 0)).toBe(0.5);
    expect(relativeMessageRedundancy(spread, 4, 0)).toBe(0);
    expect(relativeMessageRedundancy(spread, 5, 0)).toBeNull();
    expect(relativeMessageRedundancy(spread, 3, 1)).toBeNull();
    // Events that were missing before the broadcast do not matter, so a page opened late still gets a result.
    expect(relativeMessageRedundancy({ ...spread, missedBefore: 7 }, 3, 7)).toBe(0.5);
    expect(relativeMessageRedundancy({ ...spread, copies: 0 }, 1, 0)).toBeNull();
  });

  it('omits the redundancy figure after an anti-entropy repair, whose copies cannot be counted', () => {
    const repair = { kind: 'Repair', epoch: 0, entries: 2, summary: { messages: 2, more: false } };
    const all = record(record(new Map(), copy('m', 1)), repair);
    const spread = all.get('m');
    expect(spread).toMatchObject({ copies: 1 });
    expect(spread && relativeMessageRedundancy(spread, 2, 0)).toBeNull();
    expect(record(all, copy('n', 1)).get('n')).toMatchObject({ isUnsure: false });
  });

  it('keeps statistics for only the latest 100 broadcasts', () => {
    let all: SpreadByBroadcast = new Map();
    for (let i = 0; i < 150; i++) all = record(all, copy(`m${i}`, 1));
    expect(all.size).toBe(100);
    expect(all.has('m149')).toBe(true);
  });
});

it('links each node to the sender of its first copy of the latest broadcast', () => {
  const copy = (message: string, round: number, from: string, to: string) =>
    ({
      from,
      to,
      end: 'delivered',
      info: { kind: 'Gossip', epoch: 0, entries: 1, summary: { message, round } },
    }) as const;
  const links = getFirstCopyLinks([
    copy('old', 0, 'd', 'c'),
    copy('new', 0, 'a', 'b'),
    { ...copy('new', 0, 'a', 'd'), end: 'lost' },
    copy('new', 1, 'b', 'c'),
    copy('new', 0, 'a', 'c'),
    copy('new', 2, 'c', 'a'),
  ]);
  expect([...links.keys()]).toEqual([linkKey('a', 'b'), linkKey('b', 'c')]);
});
