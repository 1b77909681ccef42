import { describe, expect, test } from 'vitest';
import type { LinkInfo, LinkState } from '../../mesh/index.js';
import { LabPeers } from './lab-peers.js';

/** Creates a node with two linked peers. `ours` lists the peers that are in its run. */
function make() {
  const told: string[] = [];
  const linked = new Set(['a', 'b']);
  const crashed = new Set<string>();
  const owners = new Set<string>();
  const states = new Map<string, LinkState>();
  let ours = ['a', 'b'];
  const peers = new LabPeers({
    self: 'self',
    mesh: {
      want: (peer, owner) => owners.add(`${owner} ${peer}`),
      release: (peer, owner) => owners.delete(`${owner} ${peer}`),
      links: () => new Map([...states].map(([peer, state]) => [peer, { state } as LinkInfo])),
      openChannel: () => null,
    },
    tell: () => undefined,
    lab: () => ({
      peer: (peer, up) => told.push(`${peer} ${up ? 'up' : 'down'}`),
      linkFailed: (peer) => told.push(`${peer} failed`),
      dropChannel: () => undefined,
      takeChannel: () => false,
    }),
    linked,
    isLabCrashed: (peer) => crashed.has(peer),
    isRemoved: () => false,
    isWithUs: (peer) => ours.includes(peer),
  });
  const heard = (): string[] => told.splice(0);
  const group = (...members: string[]): void => {
    ours = members;
    peers.lookAtAll();
  };
  return { peers, linked, crashed, owners, states, heard, group };
}

test('reports a linked peer as up until its node crashes or its link ends', () => {
  const { peers, linked, crashed, heard } = make();
  peers.lookAtAll();
  expect(heard()).toEqual(['a up', 'b up']);
  peers.lookAtAll();
  expect(heard()).toEqual([]);
  crashed.add('a');
  linked.delete('b');
  peers.lookAtAll();
  expect(heard()).toEqual(['a down', 'b down']);
});

test("reports only members of the node's own group as up", () => {
  const { peers, heard, group } = make();
  group('a');
  expect(heard()).toEqual(['a up']);
  peers.lookAtPeer('b');
  expect(heard()).toEqual([]);
  group('b');
  expect(heard()).toEqual(['a down', 'b up']);
});

test('fails a link request to a member of another group', () => {
  const { peers, heard, group } = make();
  group('a');
  heard();
  peers.want('b', 'run/server', true);
  expect(heard()).toEqual(['b failed']);
});

/** Like `make`, with a third peer whose link is not up yet. */
function asking() {
  const made = make();
  made.group('a', 'b', 'p');
  made.heard();
  return made;
}

describe("a node's link requests", () => {
  test('tracks requests for the same link separately for each run and instance', () => {
    const { peers, owners, states } = asking();
    states.set('p', 'connecting');
    peers.want('p', 'run1/server', true);
    peers.want('p', 'run1/detector', true);
    peers.want('p', 'run1/server', false);
    expect([...owners]).toEqual(['lab/run1/detector p']);
  });

  test('reports one failure for each attempt that ends without a link', () => {
    const { peers, heard, states } = asking();
    states.set('p', 'connecting');
    peers.want('p', 'run1/server', true);
    peers.lookAtLink('p');
    expect(heard()).toEqual([]);
    states.set('p', 'backoff');
    peers.lookAtLink('p');
    peers.lookAtLink('p');
    expect(heard()).toEqual(['p failed']);
    peers.want('p', 'run1/server', true);
    expect(heard()).toEqual(['p failed']);
  });

  test('reports no failure when the link comes up or when it later goes down', () => {
    const { peers, heard, states, linked } = asking();
    states.set('p', 'connecting');
    peers.want('p', 'run1/server', true);
    states.set('p', 'direct');
    linked.add('p');
    peers.lookAtPeer('p');
    linked.delete('p');
    states.set('p', 'backoff');
    peers.lookAtPeer('p');
    expect(heard()).toEqual(['p up', 'p down']);
  });

  test("reports a failure when the link is up but the peer's node has crashed", () => {
    const { peers, heard, states, crashed } = asking();
    states.set('p', 'direct');
    peers.want('p', 'run1/server', true);
    expect(heard()).toEqual([]);
    crashed.add('p');
    peers.lookAtLink('p');
    expect(heard()).toEqual(['p failed']);
  });

  test('reports a failure immediately when the mesh has no link to the peer', () => {
    const { peers, heard } = asking();
    peers.want('self', 'run1/server', true);
    expect(heard()).toEqual(['self failed']);
  });

  test('does not report failures of links that the node did not request', () => {
    const { peers, heard, states } = asking();
    states.set('p', 'backoff');
    peers.lookAtLink('p');
    expect(heard()).toEqual([]);
  });
});
