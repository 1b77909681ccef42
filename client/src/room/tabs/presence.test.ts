import type { NodeId } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { VirtualClock } from '../../mesh/virtual-network.js';
import { Presence } from './presence.js';
import type { TabRecord } from './roster.js';

const self: NodeId = 'self'.padEnd(26, 'a');

function presence(tabCount = 2) {
  const told: TabRecord[] = [];
  const clock = new VirtualClock();
  const made = new Presence({
    self,
    name: 'ada',
    publicKey: null,
    browser: 'Chromium',
    scheduler: clock,
    isHidden: () => false,
    tabs: [],
    peers: new Set(),
    links: () => new Map(),
    version: () => null,
    takesPart: () => true,
    tabCount: () => tabCount,
    isHere: () => true,
    isConfirmed: () => true,
    sendToOwner: () => undefined,
    onForget: () => undefined,
    onWrite: () => undefined,
    onTell: (own) => told.push(own),
  });
  return { made, told, clock };
}

test('ignores its own echoed record and republishes above a higher stamp from an earlier page load', () => {
  const { made, told, clock } = presence();
  made.write({});
  clock.advance(10_000);
  expect(told).toHaveLength(1);
  const [own] = told;
  if (own === undefined) expect.fail();
  expect(made.hearRecord(own, 'b')).toBe(false);
  clock.advance(10_000);
  expect(told).toHaveLength(1);
  made.hearRecord({ ...own, stamp: own.stamp + 60_000 }, 'b');
  clock.advance(10_000);
  expect(told).toHaveLength(2);
  expect(told[1]?.stamp).toBeGreaterThan(own.stamp + 60_000);
});

test('accepts projector settings only from the tab that the record describes', () => {
  const { made } = presence();
  made.write({});
  const [own] = made.told();
  if (own === undefined) expect.fail();
  const replayed = { serial: 1, run: 'raft-1-a', from: 1, to: 1, forMs: 1 };
  const host = { ...own, id: 'host', stamp: 5 };
  const shown = (): unknown => made.roster.get('host')?.replayed;
  made.hearRecord({ ...host, replayed }, 'joker');
  expect(shown()).toBeNull();
  made.hearRecord({ ...host, stamp: 6, replayed }, 'host');
  expect(shown()).toEqual(replayed);
  made.hearRecord({ ...host, stamp: 7, replayed: null }, 'joker');
  expect(shown()).toEqual(replayed);
});

test('batches record changes for longer in a large room', () => {
  const { made, told, clock } = presence(40);
  made.write({});
  clock.advance(900);
  made.write({ lab: 'crashed' });
  expect(told).toEqual([]);
  clock.advance(100);
  expect(told).toMatchObject([{ lab: 'crashed' }]);
});
