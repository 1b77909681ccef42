import type { NodeId } from '@quorate/shared/core';
import { describe, expect, test } from 'vitest';
import { createWorld, type Page } from '../../mesh/virtual-pages.js';
import { fullMeshMax, OverlayOrMesh } from '../tabs/overlay-links.js';
import { RoomLinks } from '../tabs/room-links.js';
import { linksMin } from '../tabs/spare-links.js';
import { SystemPlane } from './system-plane.js';

const idOf = (i: number): NodeId => `tab${i}`.padEnd(26, 'a');

type Tab = {
  readonly id: NodeId;
  readonly page: Page;
  readonly plane: SystemPlane;
  readonly links: RoomLinks;
  /** Serials of the flashes that have come, as often as they came. */
  readonly heard: number[];
};

const looksMax = 10_000;

/** Rooms of tabs over virtual links; each knows of the others' links what a record would tell it, at once. */
function createRoom(fullMax = fullMeshMax) {
  const world = createWorld();
  const tabs = new Map<NodeId, Tab>();
  const closed = new Set<NodeId>();
  const removed = new Set<NodeId>();
  let flashes = 0;
  /** How often an overlay has looked whether somebody is there, since time last went on. */
  let looks = 0;

  const open = (id: NodeId): Tab => {
    const page = world.open(id);
    const heard: number[] = [];
    const plane = new SystemPlane(
      page.mesh,
      {
        onMessage: (_from, message) => message.type === 'flash' && heard.push(message.serial),
        onLabFrame: () => undefined,
        onTraceFrame: () => undefined,
        onPeer: () => links.update(),
        onBadMessage: (from, { code, message }) => page.log.push(`bad ${from} ${code} ${message}`),
        onRefused: (by, { code }) => page.log.push(`refused ${by} ${code}`),
      },
      {
        self: id,
        scheduler: world.clock,
        seed: tabs.size,
        incarnation: tabs.size + 1,
        isRemoved: (node) => removed.has(node),
        isPartial: () => links.isPartial,
        isHere: (node) => {
          looks += 1;
          if (looks > looksMax) throw new Error(`${id} looks for others without end`);
          return links.isHere(node);
        },
        onWishes: () => world.clock.soon(() => links.update()),
      },
    );
    const links = new RoomLinks({
      self: id,
      mesh: page.mesh,
      overlay: new OverlayOrMesh(id, 'room', plane.overlay, fullMax),
      linked: plane.peers,
      linksOf: (node) => (closed.has(node) ? [] : [...(tabs.get(node)?.plane.peers ?? [])]),
      isRemoved: (node) => removed.has(node),
      scheduler: world.clock,
    });
    const tab = { id, page, plane, links, heard };
    tabs.set(id, tab);
    return tab;
  };
  const present = (): Tab[] => [...tabs.values()].filter(({ id }) => !closed.has(id));
  const advance = (ms: number): void => {
    for (let t = 0; t < ms; t += 1_000) {
      looks = 0;
      world.clock.advance(1_000);
      for (const { links } of present()) links.update();
    }
  };
  const list = (): void => {
    const members = present().map(({ id }) => ({ nodeId: id, name: id, watch: false }));
    for (const { links } of present()) links.setMembers(members);
  };
  const flash = (from: Tab): number => {
    flashes += 1;
    from.plane.spread({ type: 'flash', node: from.id, serial: flashes });
    return flashes;
  };
  const close = (ids: readonly NodeId[]): void => {
    for (const id of ids) {
      tabs.get(id)?.page.events.dispatchEvent(new Event('pagehide'));
      tabs.get(id)?.plane.overlay.stop();
      closed.add(id);
    }
  };
  return { world, tabs, removed, open, present, advance, list, flash, close };
}

/** News that some tab but the sender has not heard exactly once. */
function missed(tabs: readonly Tab[], from: Tab, serial: number): string[] {
  return tabs.flatMap(({ id, heard }) => {
    const count = heard.filter((one) => one === serial).length;
    return count === (id === from.id ? 0 : 1) ? [] : [`${id}: ${count}`];
  });
}

function messagesSent({ world }: ReturnType<typeof createRoom>): number {
  return world.network.connections.reduce((sum, connection) => sum + connection.messagesSent, 0);
}

function expectNoFault(tabs: readonly Tab[]): void {
  for (const { page } of tabs)
    expect(page.log.filter((line) => /^(violation|accused|bad|refused)/.test(line))).toEqual([]);
}

describe('forty tabs', () => {
  test('that come one after the other are joined by an overlay of few links, and a word of any reaches all, once', () => {
    const room = createRoom();
    for (let i = 0; i < 40; i += 1) {
      room.open(idOf(i));
      room.list();
      room.world.clock.advance(500);
    }
    room.advance(30_000);
    const tabs = room.present();
    const links = tabs.map(({ plane }) => plane.peers.size);
    expect(Math.min(...links)).toBeGreaterThanOrEqual(2);
    // Five neighbours each; who has fewer asks others, over links that are let go when they refuse.
    expect(links.reduce((sum, count) => sum + count, 0) / tabs.length).toBeLessThanOrEqual(6);
    for (const from of tabs.filter((_, i) => i % 5 === 0)) {
      const serial = room.flash(from);
      room.advance(5_000);
      expect(missed(tabs, from, serial)).toEqual([]);
    }
    expectNoFault(tabs);
  });

  test('go on without the server when ten close at once: those left hear everything, over links by way of each other', () => {
    const room = createRoom();
    for (let i = 0; i < 40; i += 1) room.open(idOf(i));
    room.list();
    room.advance(40_000);
    room.world.relay.gone = true;
    for (const { links } of room.present()) links.serverLost();
    room.close(Array.from({ length: 10 }, (_, i) => idOf(i)));
    room.advance(40_000);
    const left = room.present();
    expect(left).toHaveLength(30);
    for (const from of left.filter((_, i) => i % 5 === 0)) {
      const serial = room.flash(from);
      room.advance(3_000);
      expect(missed(left, from, serial)).toEqual([]);
    }
    expectNoFault(left);
  });

  test('send a word over little more links than a tree has, once the tree has formed', () => {
    const room = createRoom();
    for (let i = 0; i < 40; i += 1) room.open(idOf(i));
    room.list();
    room.advance(40_000);
    const [from] = room.present();
    if (from === undefined) expect.fail();
    const gossips = room.present().map(({ plane }) => plane);
    expect(gossips).toHaveLength(40);
    for (let i = 0; i < 32; i += 1) {
      room.flash(from);
      room.world.clock.advance(200);
    }
    const before = messagesSent(room);
    const serial = room.flash(from);
    // Before announcements go, and no keepalive is due: payloads alone.
    room.world.clock.advance(1);
    expect(missed(room.present(), from, serial)).toEqual([]);
    const directCopies = from.plane.peers.size;
    expect(messagesSent(room) - before - directCopies).toBeLessThanOrEqual(39 + 4);
  });

  test('hear each other at once though all speak at the same moment, again and again', () => {
    const room = createRoom();
    for (let i = 0; i < 40; i += 1) room.open(idOf(i));
    room.list();
    room.advance(40_000);
    for (let round = 0; round < 10; round += 1) {
      const flashes = room.present().map((from) => ({ from, serial: room.flash(from) }));
      // Nothing is announced or asked for yet: it has come over the tree.
      room.world.clock.advance(100);
      for (const { from, serial } of flashes) expect(missed(room.present(), from, serial)).toEqual([]);
    }
  });
});

test('eight tabs outlive the server and any three of them that close at once: each has links to more', () => {
  for (let seed = 1; seed <= 12; seed += 1) {
    const room = createRoom(4);
    for (let i = 0; i < 8; i += 1) room.open(idOf(100 * seed + i));
    room.list();
    room.advance(60_000);
    const links = room.present().map(({ plane }) => plane.peers.size);
    expect(Math.min(...links), `room ${seed}`).toBeGreaterThanOrEqual(linksMin);
    room.world.relay.gone = true;
    for (const { links } of room.present()) links.serverLost();
    const fewest = room.present().sort((a, b) => a.plane.peers.size - b.plane.peers.size)[0];
    if (fewest === undefined) expect.fail();
    room.close([...fewest.plane.peers].slice(0, linksMin - 1));
    room.advance(20_000);
    const left = room.present();
    expect(left).toHaveLength(5);
    const serial = room.flash(fewest);
    room.advance(5_000);
    expect(missed(left, fewest, serial), `room ${seed}`).toEqual([]);
    expectNoFault(left);
  }
});

test('a tab whose last neighbour has closed comes to rest, and hears whoever comes next', () => {
  const room = createRoom();
  for (const i of [1, 2]) room.open(idOf(i));
  room.list();
  room.advance(20_000);
  room.close([idOf(2)]);
  room.list();
  room.advance(120_000);
  const next = room.open(idOf(3));
  room.list();
  room.advance(20_000);
  const serial = room.flash(next);
  room.advance(5_000);
  expect(missed(room.present(), next, serial)).toEqual([]);
  expectNoFault(room.present());
});

test('a hundred tabs that come at once are joined by few links each, and a word reaches all', () => {
  const room = createRoom();
  for (let i = 0; i < 100; i += 1) room.open(idOf(i));
  room.list();
  room.advance(30_000);
  const tabs = room.present();
  const links = tabs.reduce((sum, { plane }) => sum + plane.peers.size, 0);
  expect(links / tabs.length).toBeLessThanOrEqual(8);
  const [from] = tabs;
  if (from === undefined) expect.fail();
  const serial = room.flash(from);
  room.advance(5_000);
  expect(missed(tabs, from, serial)).toEqual([]);
  expectNoFault(tabs);
});

test('where it takes seconds to set up a link, the overlay comes to rest all the same: who waits for one tries no other', () => {
  const room = createRoom();
  room.world.relay.delayMs = () => 1_500;
  for (let i = 0; i < 24; i += 1) {
    room.open(idOf(i));
    room.list();
    room.advance(1_000);
  }
  room.advance(60_000);
  const before = room.world.network.connections.length;
  room.advance(60_000);
  // Both ends count. Who has one neighbour too few asks a few others, ever more rarely.
  expect(room.world.network.connections.length - before).toBeLessThanOrEqual(48);
  expectNoFault(room.present());
});

test('where links take different times to come up, no part of the room is left with an overlay of its own', () => {
  for (let seed = 1; seed <= 6; seed += 1) {
    const room = createRoom();
    let signals = 0;
    room.world.relay.delayMs = () => {
      signals += 1;
      return 100 + ((seed * 7_919 + signals * 104_729) % 900);
    };
    for (let i = 0; i < 13; i += 1) {
      room.open(idOf(100 * seed + i));
      room.list();
      room.world.clock.advance(60);
    }
    room.advance(20_000);
    const tabs = room.present();
    const [from] = tabs;
    if (from === undefined) expect.fail();
    const serial = room.flash(from);
    room.advance(5_000);
    expect(missed(tabs, from, serial), `room ${seed}`).toEqual([]);
  }
});

test('a removed tab has no place in the overlay: it hears nothing, and nothing goes by way of it', () => {
  const room = createRoom();
  for (let i = 0; i < 20; i += 1) room.open(idOf(i));
  room.list();
  room.advance(30_000);
  const gone = idOf(3);
  room.removed.add(gone);
  for (const { plane } of room.present()) plane.overlay.peer(gone, false);
  room.advance(30_000);
  const rest = room.present().filter(({ id }) => id !== gone);
  const [from] = rest;
  if (from === undefined) expect.fail();
  const serial = room.flash(from);
  room.advance(3_000);
  expect(missed(rest, from, serial)).toEqual([]);
  expect(room.tabs.get(gone)?.heard).not.toContain(serial);
  expect(from.plane.overlay.wished.has(gone)).toBe(false);
});

test('what a tab says before it has a neighbour is heard once it has one', () => {
  const room = createRoom();
  const [first, second] = [room.open(idOf(1)), room.open(idOf(2))];
  const serial = room.flash(first);
  room.list();
  room.advance(5_000);
  expect(second.heard).toEqual([serial]);
  expectNoFault([first, second]);
});
