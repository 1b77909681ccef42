import type { NodeId } from '@quorate/protocols/core';
import type { Member } from '@quorate/runtime/wire';
import { describe, expect, test } from 'vitest';
import { VirtualClock } from '../../../../testing/net/virtual-network.js';
import { createRunEntry } from '../../../../testing/room/fixtures.js';
import { stub } from '../../../../testing/room/stub.js';
import { Reachability, unusedLinkLingerMs } from '../../members/tabs/reachability.js';
import type { RunEntry } from '../../state/document/document.js';
import type { DoneCallback } from '../../state/done-callback.js';
import { RoomLinks } from './room-links.js';
import { RoomTopology } from './room-topology.js';

const id = (name: string | number): NodeId => `tab${name}`.padEnd(26, 'a');
const member = (node: NodeId) => ({ nodeId: node, name: node, watch: false, admittedMs: 1 });

/** Creates one tab's `RoomLinks` on a fake mesh that only records requests. */
function roomLinks() {
  const wanted = new Set<string>();
  const removed = new Set<NodeId>();
  const reportedLinks = new Map<NodeId, readonly NodeId[]>();
  const looks = { count: 0 };
  const clock = new VirtualClock();
  const self = id('self');
  /** A fake overlay that requests these links. */
  const overlay = {
    requestedPeers: new Set([100, 101, 102, 103, 104].map(id)),
    isAlone: false,
    invite: () => undefined,
    lookFor: () => undefined,
  };
  const requests = {
    want: (peer: NodeId, owner: string) => wanted.add(`${owner} ${peer}`),
    release: (peer: NodeId, owner: string) => wanted.delete(`${owner} ${peer}`),
  };
  const document = {
    version: null,
    group: null,
    ownRun: null as RunEntry | null,
    workingGroups: null,
    groupOf: () => null,
    isRemoved: (node: NodeId) => removed.has(node),
  };
  const roster = {
    get: () => undefined,
    list: () => [],
    linksOf: (node: NodeId) => {
      looks.count += 1;
      return reportedLinks.get(node) ?? [];
    },
  };
  const base = { self, mesh: { ...requests, links: () => new Map() }, document, roster };
  const reachability = new Reachability(base);
  const failedTunnels = new Set<NodeId>();
  const openTunnels = new Set<NodeId>();
  const links = new RoomLinks(
    stub({
      ...base,
      reachability,
      isObserver: false,
      scheduler: clock,
      topology: new RoomTopology(
        stub({ self, identity: { room: 'room' }, reachability, controlPlane: { overlay } }),
      ),
      tunnels: { ...requests, peers: openTunnels, hasFailed: (peer) => failedTunnels.has(peer) },
    }),
  );
  const setMembers = (members: readonly Member[]): void => {
    reachability.setMembers(members);
    links.update();
  };
  const setRunServers = (servers: NodeId[]): void => {
    document.ownRun = servers.length === 0 ? null : createRunEntry('run', servers);
    links.update();
  };
  const of = (owner: string) =>
    [...wanted]
      .filter((request) => request.startsWith(`${owner} `))
      .map((request) => request.slice(owner.length + 1));
  return {
    links,
    reachability,
    setMembers,
    setRunServers,
    linked: reachability.peers,
    openTunnels,
    failedTunnels,
    removed,
    reportedLinks,
    looks,
    clock,
    self,
    of,
  };
}

const others = (count: number) => Array.from({ length: count }, (_, i) => id(i));

describe('presence', () => {
  test('treats the tabs that the server lists as present while the server is connected', () => {
    const { links, reachability, setMembers, of } = roomLinks();
    setMembers([member(id(1)), member(id(2))]);
    expect([reachability.isPresent(id(1)), reachability.isPresent(id(3))]).toEqual([true, false]);
    expect(of('room')).toEqual([id(1), id(2)]);
    reachability.setServer('offline');
    links.update();
    expect(reachability.isPresent(id(1))).toBe(false);
    expect(of('room')).toEqual([]);
    // The join order is remembered.
    expect(reachability.inOrderOfJoining([id(3), id(2), id(1)])).toEqual([id(1), id(2), id(3)]);
  });

  test('treats tabs that are reachable over any number of links as present without a server', () => {
    const { links, reachability, linked, reportedLinks } = roomLinks();
    linked.add(id(1));
    reportedLinks.set(id(1), [id(2)]);
    reportedLinks.set(id(2), [id(1), id(3), id(8), id('self')]);
    reportedLinks.set(id(3), [id(2)]);
    // Tab 8 does not confirm the link that tab 2 reports.
    reportedLinks.set(id(8), [id(9)]);
    links.update();
    expect([1, 2, 3, 8, 9].filter((name) => reachability.isPresent(id(name)))).toEqual([1, 2, 3]);
    expect(reachability.isPartial).toBe(true);
    linked.delete(id(1));
    links.update();
    expect(reachability.isPresent(id(2))).toBe(false);
  });
});

test("a tab known only from a peer's report is ignored when the signaling server confirms a full mesh", () => {
  const { reachability, setMembers, linked, reportedLinks, self } = roomLinks();
  for (const node of others(3)) linked.add(node);
  reportedLinks.set(id(0), [id(9)]).set(id(9), [id(0)]);
  const isHereWith = (listed: readonly NodeId[]): boolean => {
    setMembers([self, ...listed].map(member));
    return reachability.isPresent(id(9));
  };
  expect(isHereWith(others(3))).toBe(false);
  expect(isHereWith([id(1), id(2)])).toBe(false);
  expect(isHereWith([id(1)])).toBe(true);
  expect(isHereWith(others(4))).toBe(true);
});

describe('link requests', () => {
  test('switches from a full mesh to gossip neighbours when the room exceeds twelve tabs', () => {
    const { links, setMembers, linked, clock, of } = roomLinks();
    setMembers(others(11).map(member));
    expect(of('room')).toHaveLength(11);
    for (const node of others(11)) linked.add(node);
    setMembers(others(30).map(member));
    const atFirst = of('room');
    expect(atFirst.length).toBeGreaterThan(11);
    clock.advance(unusedLinkLingerMs);
    for (const node of atFirst) linked.add(node);
    links.update();
    expect(of('room')).toHaveLength(5);
  });

  test('keeps only two links to former neighbours in a large class', () => {
    const { links, setMembers, linked, clock, of } = roomLinks();
    setMembers(others(11).map(member));
    for (const node of [...others(11), ...others(105).slice(100)]) linked.add(node);
    setMembers(others(105).map(member));
    clock.advance(1_000);
    links.update();
    expect(of('room')).toHaveLength(5 + 2);
  });

  test('keeps old links while their replacements are not up', () => {
    const { links, setMembers, linked, clock, of } = roomLinks();
    setMembers(others(11).map(member));
    for (const node of others(11)) linked.add(node);
    setMembers(others(200).slice(8).map(member));
    for (const node of others(8)) linked.add(node);
    const requestedPeers = of('room').length;
    clock.advance(10 * unusedLinkLingerMs);
    links.update();
    expect(of('room')).toHaveLength(requestedPeers);
  });

  test('keeps an unused link open if it is needed again before its grace period ends', () => {
    const { links, setMembers, setRunServers, linked, clock, of } = roomLinks();
    setMembers(others(5).map(member));
    for (const node of others(5)) linked.add(node);
    setRunServers([id('self'), id(1), id(2)]);
    for (let round = 0; round < 10; round += 1) {
      setRunServers(round % 2 === 0 ? [] : [id('self'), id(1), id(2)]);
      clock.advance(unusedLinkLingerMs - 1);
      links.update();
      expect(of('node/servers')).toEqual([id(1), id(2)]);
    }
    setRunServers([]);
    clock.advance(unusedLinkLingerMs);
    links.update();
    expect(of('node/servers')).toEqual([]);
  });

  test('connects servers to each other, and a client to the servers from its first request until the run stops', () => {
    const { links, setMembers, setRunServers, clock, of, openTunnels } = roomLinks();
    setMembers(others(30).map(member));
    const servers = others(5);
    for (const server of servers) openTunnels.add(server);
    setRunServers([id('self'), ...servers, id('closed')]);
    expect(of('node/servers')).toEqual(servers);
    setRunServers(servers);
    expect([of('node/servers'), of('node/client')]).toEqual([[], []]);
    links.ensureServerLinks();
    expect(of('node/client')).toEqual(servers);
    clock.advance(600_000);
    links.update();
    expect(of('node/client')).toEqual(servers);
    setRunServers([]);
    setRunServers(servers);
    expect(of('node/client')).toEqual([]);
  });

  test('does not recompute links for every request from a busy client', () => {
    const { links, setMembers, setRunServers, looks, clock, of } = roomLinks();
    setMembers(others(30).map(member));
    setRunServers(others(5));
    links.ensureServerLinks();
    const { count } = looks;
    for (let i = 0; i < 10; i += 1) {
      clock.advance(10_000);
      links.ensureServerLinks();
    }
    expect(looks.count).toBe(count);
    links.update();
    expect(of('node/client')).toEqual(others(1));
  });

  test('opens a client’s tunnels one at a time, the leader’s first, and does not wait for one that fails', () => {
    const { links, setMembers, setRunServers, of, openTunnels, failedTunnels } = roomLinks();
    setMembers(others(30).map(member));
    setRunServers(others(5));
    links.setLeader(id('3'));
    links.ensureServerLinks();
    expect(of('node/client')).toEqual([id('3')]);
    openTunnels.add(id('3'));
    links.update();
    expect(of('node/client')).toEqual(['3', '0'].map(id));
    failedTunnels.add(id('0'));
    links.update();
    expect(of('node/client')).toEqual(['3', '0', '1'].map(id));
  });
});

describe('on-demand links for commands', () => {
  test('opens a link for each command and releases it when that command completes', () => {
    const { links, linked, of } = roomLinks();
    const results: string[] = [];
    const answers: DoneCallback[] = [];
    for (const name of ['one', 'two'])
      links.withLink(
        id(1),
        (answered) => answers.push(answered),
        (error) => results.push(`${name} ${error?.code ?? 'done'}`),
      );
    expect([of('command/1'), of('command/2'), answers]).toEqual([[id(1)], [id(1)], []]);
    linked.add(id(1));
    links.update();
    answers[0]?.(null);
    expect([of('command/1'), of('command/2'), results]).toEqual([[], [id(1)], ['one done']]);
    answers[1]?.(null);
    expect([of('command/2'), results]).toEqual([[], ['one done', 'two done']]);
  });

  test('fails a command with an `unreachable` error if the link does not come up', () => {
    const { links, clock, of } = roomLinks();
    const results: (string | undefined)[] = [];
    links.withLink(
      id(1),
      () => expect.fail('there is no link'),
      (error) => results.push(error?.code),
    );
    clock.advance(10_000);
    links.update();
    expect([results, of('command/1')]).toEqual([['unreachable'], []]);
  });
});

test('does not treat a removed tab as present even if the server and other tabs list it', () => {
  const { links, reachability, setMembers, linked, removed, reportedLinks, of } = roomLinks();
  setMembers([id(0), id(1), id(2)].map((nodeId) => ({ nodeId, name: nodeId, watch: false, admittedMs: 1 })));
  linked.add(id(0));
  reportedLinks.set(id(0), [id(1)]);
  links.update();
  expect(of('room').sort()).toEqual([id(0), id(1), id(2)].sort());
  removed.add(id(1));
  links.update();
  expect(reachability.isPresent(id(1))).toBe(false);
  expect(reachability.isPresent(id(0))).toBe(true);
});

test('forged link reports cannot make the room appear to have thousands of tabs', () => {
  const { links, reachability, linked, reportedLinks } = roomLinks();
  linked.add(id('eve'));
  reportedLinks.set(id('eve'), others(100));
  for (const node of others(100))
    reportedLinks.set(
      node,
      others(100).map((other) => node + other),
    );
  links.update();
  expect(reachability.tabCount).toBeLessThan(500);
});
