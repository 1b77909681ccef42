import type { NodeId } from '@quorate/protocols/core';
import { expect, test } from 'vitest';
import { createFakeAdmission } from '../../../../testing/net/virtual-identity.js';
import { VirtualClock } from '../../../../testing/net/virtual-network.js';
import { createSigner, createTabRecord, signBroadcast } from '../../../../testing/room/fixtures.js';
import { stub } from '../../../../testing/room/stub.js';
import { Listeners } from '../../../net/index.js';
import { TabPresenceTracker } from './presence.js';
import { Roster, type TabRecord } from './roster.js';

const { node: self, publicKey } = createSigner();

function presence(tabCount = 2, peers = new Set<NodeId>()) {
  const published: TabRecord[] = [];
  const clock = new VirtualClock();
  const made = new TabPresenceTracker(
    stub({
      self,
      identity: { publicKey, admission: createFakeAdmission(self) },
      browser: 'Chromium',
      scheduler: clock,
      page: { isHidden: () => false },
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
        reachable: peers,
        server: 'online',
        tabCount,
        isLargeRoom: tabCount > 12,
        isPresent: () => true,
        hasClosed: () => false,
        listClosedPages: () => [],
        isConfirmed: () => true,
        isInScope: () => true,
        isSilent: () => false,
      },
    }),
  );
  made.own.onPublish((own) => published.push(own));
  const receive = (tab: TabRecord): void =>
    made.receiveVerified(tab, signBroadcast('room', tab.publicKey, { type: 'tab', tab }, { origin: tab.id }));
  return { made, published, clock, receive };
}

test('a tab republishes its status when a peer holds a higher-numbered copy from before a reload', () => {
  const { made, published, clock, receive } = presence();
  made.own.write({});
  clock.advance(10_000);
  expect(published).toHaveLength(1);
  const [own] = published;
  if (own === undefined) expect.fail();
  receive(own);
  clock.advance(10_000);
  expect(published).toHaveLength(1);
  receive({ ...own, stamp: own.stamp + 60_000 });
  clock.advance(10_000);
  expect(published).toHaveLength(2);
  expect(published[1]?.stamp).toBeGreaterThan(own.stamp + 60_000);
});

test('keeps the newest record of each tab regardless of arrival order', () => {
  const { made, receive } = presence();
  for (const stamp of [5, 6, 4]) receive(createTabRecord('jun', { stamp }));
  expect(made.roster.get('jun')?.stamp).toBe(6);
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
