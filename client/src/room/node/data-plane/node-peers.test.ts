import { describe, expect, test } from 'vitest';
import { createTabRecord } from '../../../../testing/room/fixtures.js';
import { stub } from '../../../../testing/room/stub.js';
import type { LinkInfo, LinkState } from '../../../net/index.js';
import type { NodeHandle } from '../../../node/index.js';
import { NodePeerTracker } from './node-peers.js';

/** Creates a node with two linked peers. `ours` lists the peers that are in its run. */
function make() {
  const events: string[] = [];
  const linked = new Set(['a', 'b']);
  const crashed = new Set<string>();
  const owners = new Set<string>();
  const states = new Map<string, LinkState>();
  let ours = ['a', 'b'];
  const peers = new NodePeerTracker(
    stub({
      self: 'self',
      mesh: {
        want: (peer, owner) => owners.add(`${owner} ${peer}`),
        links: () => new Map([...states].map(([peer, state]) => [peer, { state } as LinkInfo])),
        openChannel: () => null,
      },
      tunnels: {
        want: () => undefined,
        release: (peer, owner) => owners.delete(`${owner} ${peer}`),
        peers: new Map(),
        isOpening: () => false,
      },
      scheduler: { after: () => () => undefined },
      nodeHandle: () =>
        stub<NodeHandle>({
          settings: { setPeerUp: (peer, up) => events.push(`${peer} ${up ? 'up' : 'down'}`) },
          linkFailed: (peer) => events.push(`${peer} failed`),
          dropChannel: () => undefined,
          attachChannel: () => false,
        }),
      reachability: { peers: linked, tabCount: 3, isInScope: (peer) => ours.includes(peer) },
      roster: {
        get: (peer) => createTabRecord(peer, { nodeState: crashed.has(peer) ? 'crashed' : 'running' }),
      },
      document: { version: null, ownRun: null, isRemoved: () => false },
    }),
  );
  const takeEvents = (): string[] => events.splice(0);
  const group = (...members: string[]): void => {
    ours = members;
    peers.updateAll();
  };
  return { peers, linked, crashed, owners, states, takeEvents, group };
}

test('a linked peer is reported as up until its node crashes or its link closes', () => {
  const { peers, linked, crashed, takeEvents } = make();
  peers.updateAll();
  expect(takeEvents()).toEqual(['a up', 'b up']);
  peers.updateAll();
  expect(takeEvents()).toEqual([]);
  crashed.add('a');
  linked.delete('b');
  peers.updateAll();
  expect(takeEvents()).toEqual(['a down', 'b down']);
});

test('a peer is reported as up only if it is in the same group (cluster) as this node', () => {
  const { peers, takeEvents, group } = make();
  group('a');
  expect(takeEvents()).toEqual(['a up']);
  peers.updatePeer('b');
  expect(takeEvents()).toEqual([]);
  group('b');
  expect(takeEvents()).toEqual(['a down', 'b up']);
});

test("a node's request for a link to a node in another group (cluster) fails", () => {
  const { peers, takeEvents, group } = make();
  group('a');
  takeEvents();
  peers.want('b', 'run/server', true);
  expect(takeEvents()).toEqual(['b failed']);
});

/** Creates a node with two connected peers and a third that is not connected yet. */
function makeWithUnlinkedPeer() {
  const made = make();
  made.group('a', 'b', 'p');
  made.takeEvents();
  return made;
}

describe("a node's link requests", () => {
  test('tracks requests for the same link separately for each run and protocol instance', () => {
    const { peers, owners, states } = makeWithUnlinkedPeer();
    states.set('p', 'connecting');
    peers.want('p', 'run1/server', true);
    peers.want('p', 'run1/detector', true);
    peers.want('p', 'run1/server', false);
    expect([...owners]).toEqual(['node/run1/detector p']);
  });

  test('reports one failure for each connection attempt that does not establish the link', () => {
    const { peers, takeEvents, states } = makeWithUnlinkedPeer();
    states.set('p', 'connecting');
    peers.want('p', 'run1/server', true);
    peers.checkLinkRequest('p');
    expect(takeEvents()).toEqual([]);
    states.set('p', 'backoff');
    peers.checkLinkRequest('p');
    peers.checkLinkRequest('p');
    expect(takeEvents()).toEqual(['p failed']);
    peers.want('p', 'run1/server', true);
    expect(takeEvents()).toEqual(['p failed']);
  });

  test('reports no failure when the link comes up or when it later goes down', () => {
    const { peers, takeEvents, states, linked } = makeWithUnlinkedPeer();
    states.set('p', 'connecting');
    peers.want('p', 'run1/server', true);
    states.set('p', 'direct');
    linked.add('p');
    peers.updatePeer('p');
    linked.delete('p');
    states.set('p', 'backoff');
    peers.updatePeer('p');
    expect(takeEvents()).toEqual(['p up', 'p down']);
  });

  test("reports a failure when the link is up but the peer's node has crashed", () => {
    const { peers, takeEvents, states, crashed } = makeWithUnlinkedPeer();
    states.set('p', 'direct');
    peers.want('p', 'run1/server', true);
    expect(takeEvents()).toEqual([]);
    crashed.add('p');
    peers.checkLinkRequest('p');
    expect(takeEvents()).toEqual(['p failed']);
  });

  test('reports a failure immediately when the mesh has no link to the peer', () => {
    const { peers, takeEvents } = makeWithUnlinkedPeer();
    peers.want('self', 'run1/server', true);
    expect(takeEvents()).toEqual(['self failed']);
  });

  test('does not report failures of links that the node did not request', () => {
    const { peers, takeEvents, states } = makeWithUnlinkedPeer();
    states.set('p', 'backoff');
    peers.checkLinkRequest('p');
    expect(takeEvents()).toEqual([]);
  });
});
