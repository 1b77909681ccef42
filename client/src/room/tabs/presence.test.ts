import type { NodeId } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { VirtualClock } from '../../../testing/net/virtual-network.js';
import { createSigner } from '../../../testing/room/fixtures.js';
import { Listeners } from '../../net/index.js';
import { TabPresenceTracker } from './presence.js';
import { Roster, type TabRecord } from './roster.js';

const { node: self, publicKey } = createSigner();

function presence(tabCount = 2, peers = new Set<NodeId>()) {
  const published: TabRecord[] = [];
  const clock = new VirtualClock();
  const made = new TabPresenceTracker({
    self,
    name: 'ada',
    publicKey,
    browser: 'Chromium',
    scheduler: clock,
    isHidden: () => false,
    mesh: { links: () => new Map() },
    changed: new Listeners(),
    document: {
      version: null,
      ownRun: null,
      groupOf: () => null,
      isRemoved: () => false,
    },
    roster: new Roster(),
    reachability: {
      peers,
      server: 'online',
      tabCount,
      isLargeRoom: tabCount > 12,
      isPresent: () => true,
      isConfirmed: () => true,
      isInScope: () => true,
      isSilent: () => false,
    },
  });
  made.own.onPublish((own) => published.push(own));
  return { made, published, clock };
}

test('a tab republishes its status when a peer holds a higher-numbered copy from before a reload', () => {
  const { made, published, clock } = presence();
  made.own.write({});
  clock.advance(10_000);
  expect(published).toHaveLength(1);
  const [own] = published;
  if (own === undefined) expect.fail();
  expect(made.receiveRecord(own, 'b')).toBe(false);
  clock.advance(10_000);
  expect(published).toHaveLength(1);
  made.receiveRecord({ ...own, stamp: own.stamp + 60_000 }, 'b');
  clock.advance(10_000);
  expect(published).toHaveLength(2);
  expect(published[1]?.stamp).toBeGreaterThan(own.stamp + 60_000);
});

test("a tab's instructions for the projector screen are ignored if another tab forwards them", () => {
  const { made } = presence(2, new Set(['host']));
  made.own.write({});
  const [own] = made.sharedRecords('peer');
  if (own === undefined) expect.fail();
  const projectorReplay = { serial: 1, run: 'raft-1-a', from: 1, to: 1, durationMs: 1 };
  const host = { ...own, id: 'host', publicKey: null, stamp: 5 };
  const shown = (): unknown => made.roster.get('host')?.projectorReplay;
  made.receiveRecord({ ...host, projectorReplay }, 'joker');
  expect(shown()).toBeNull();
  made.receiveRecord({ ...host, stamp: 4, projectorReplay }, 'host');
  expect(shown()).toEqual(projectorReplay);
  made.receiveRecord({ ...host, stamp: 7, projectorReplay: null }, 'joker');
  expect(shown()).toEqual(projectorReplay);
});

test("changes to a tab's status record are batched for longer in a large room", () => {
  const { made, published, clock } = presence(40);
  made.own.write({});
  clock.advance(900);
  made.own.write({ nodeState: 'crashed' });
  expect(published).toEqual([]);
  clock.advance(100);
  expect(published).toMatchObject([{ nodeState: 'crashed' }]);
});

test('in a large room, a new link is not announced until an old link closes or a delay has passed', () => {
  const peers = new Set('abcd');
  const { made, published, clock } = presence(40, peers);
  const toggleLink = (peer: NodeId, waitMs: number): void => {
    if (!peers.delete(peer)) peers.add(peer);
    made.own.writeLazily();
    for (let ms = 0; ms < waitMs; ms += 1_000) {
      made.own.refresh();
      clock.advance(1_000);
    }
  };
  toggleLink('e', 60_000);
  toggleLink('f', 10_000);
  toggleLink('a', 1_000);
  toggleLink('g', 21_000);
  expect(published.map(({ links }) => links.join(''))).toEqual(['abcde', 'bcdef', 'bcdefg']);
});
