import { describe, expect, it } from 'vitest';
import { encodeTestPayload } from '../../../testing/index.js';
import { decodeBroadcastReply } from '../../common/broadcast/reply.js';
import { emptyDisk, type NodeId, OptionsError } from '../../core/index.js';
import { gossipServer } from '../gossip.js';
import { parseOptions } from '../options.js';
import { gossipProtocol } from '../protocol.js';
import type { FanOutNodeState } from '../state.js';
import {
  GossipTestNode,
  getDeliveries,
  getRecipients,
  getSentGossipMessages,
  makeGossipMessage,
  makeTestBroadcastMessage,
} from './node.js';

describe('broadcasting', () => {
  const start = (incarnation: number) =>
    ({
      type: 'start',
      now: 0,
      disk: { ...emptyDisk, values: incarnation > 0 ? { incarnation } : {} },
    }) as const;
  const ask = (request: number) =>
    ({ type: 'propose', now: 0, request, operation: encodeTestPayload('m') }) as const;

  it("delays a broadcast until the node's new incarnation number is on disk", () => {
    const init = { self: 'a', run: 'run', voters: ['a'], options: parseOptions({}), seed: 1 };
    const state = gossipServer.create(init);
    expect(gossipServer.step(state, start(4))).toContainEqual({
      type: 'persist',
      write: 1,
      ops: [{ kind: 'set', key: 'incarnation', value: 5 }],
    });
    expect(gossipServer.step(state, ask(7))).toEqual([]);
    const effects = gossipServer.step(state, { type: 'persisted', now: 0, write: 1 });
    expect(getDeliveries(effects)).toMatchObject([{ origin: 'a', originIncarnation: 5, sequence: 1 }]);
    const reply = effects.find((effect) => effect.type === 'reply');
    expect(reply?.type === 'reply' && decodeBroadcastReply(reply.result)).toEqual({
      origin: 'a',
      originIncarnation: 5,
      sequence: 1,
    });
  });

  it('refuses oversized payloads and does not support read requests', () => {
    const node = new GossipTestNode({ payloadBytesMax: 1_024 });
    expect(getDeliveries(node.propose(1, '.'.repeat(1_024)))).toHaveLength(1);
    expect(node.propose(1, '.'.repeat(1_025))).toEqual([{ type: 'refuse', request: 1, error: 'too-large' }]);
    const read = { type: 'read', now: 0, request: 2, operation: encodeTestPayload('m') } as const;
    expect(node.step(read)).toEqual([{ type: 'refuse', request: 2, error: 'unsupported' }]);
  });

  it('refuses a broadcast with a `busy` error when 256 others are already waiting for a disk write', () => {
    const init = { self: 'a', run: 'run', voters: ['a'], options: parseOptions({}), seed: 1 };
    const state = gossipServer.create(init);
    gossipServer.step(state, start(0));
    for (let i = 0; i < 256; i++) expect(gossipServer.step(state, ask(i))).toEqual([]);
    expect(gossipServer.step(state, ask(256))).toEqual([{ type: 'refuse', request: 256, error: 'busy' }]);
  });
});

describe('fan-out gossip', () => {
  const ids = Array.from({ length: 100 }, (_, i) => `n${i}`);
  const fanOut = (options = {}, voters: readonly NodeId[] = ids): GossipTestNode<FanOutNodeState> =>
    new GossipTestNode<FanOutNodeState>({ variant: 'fan-out', ...options }, voters, 'n0');

  it('sends each message to ln N + c distinct random peers in a cluster of N nodes', () => {
    const node = fanOut({ fanOutAmong: 'voters', fanOutExtra: 2 });
    const chosen = getRecipients(node.propose(1, 'm'), 'gossip');
    expect(chosen).toHaveLength(Math.ceil(Math.log(100) + 2));
    expect(new Set(chosen).size).toBe(chosen.length);
    expect(chosen).not.toContain('n0');
    expect(getRecipients(node.propose(1, 'm'), 'gossip')).not.toEqual(chosen);
  });

  it('neither delivers nor forwards a duplicate', () => {
    const node = fanOut({ fanOutAmong: 'voters' });
    const message = makeTestBroadcastMessage('n5', 1);
    // Fan-out nodes handle only gossip messages and ignore the rest.
    expect(node.deliver('n5', { type: 'ihave', announcements: [{ ...message, round: 1 }] })).toEqual([]);
    const effects = node.deliver('n5', makeGossipMessage(message));
    expect(getDeliveries(effects)).toHaveLength(1);
    expect(getSentGossipMessages(effects)[0]?.message).toEqual(makeGossipMessage(message, 1));
    expect(node.deliver('n6', makeGossipMessage(message))).toEqual([]);
  });

  it('never sends to itself, or to more peers than are available', () => {
    const node = fanOut({ fanOutAmong: 'links', fanOutExtra: 0 }, ['n0']);
    for (const peer of ids.slice(1, 9)) node.peerUp(peer);
    // ln 9 is about 2.2.
    expect(getRecipients(node.propose(1, 'm'), 'gossip')).toHaveLength(3);
    const few = fanOut({ fanOutAmong: 'voters', fanOutExtra: 32 }, ids.slice(0, 5));
    few.peerUp('stranger');
    few.peerDown('stranger');
    expect(getRecipients(few.propose(1, 'm'), 'gossip').toSorted()).toEqual(['n1', 'n2', 'n3', 'n4']);
    expect(getRecipients(fanOut({}, ['n0']).propose(1, 'm'), 'gossip')).toEqual([]);
    const left = fanOut({}, ids.slice(0, 5));
    for (const peer of ['n1', 'n2', 'n3', 'n4']) left.peerUp(peer);
    left.peerDown('n4');
    expect(getRecipients(left.propose(1, 'm'), 'gossip').toSorted()).toEqual(['n1', 'n2', 'n3']);
  });

  it('picks only connected peers when the `fanOutAmong` option is `links`', () => {
    const node = fanOut({}, ['n0', 'x']);
    for (const peer of ['p', 'q', 'r']) node.peerUp(peer);
    node.peerDown('q');
    expect(getRecipients(node.propose(1, 'm'), 'gossip').toSorted()).toEqual(['p', 'r']);
  });

  it('skips disconnected peers when it is configured to pick among the voting nodes', () => {
    const node = fanOut({ fanOutAmong: 'voters' }, ['n0', 'n1', 'n2', 'n3']);
    node.peerDown('n2');
    expect(getRecipients(node.propose(1, 'm'), 'gossip').toSorted()).toEqual(['n1', 'n3']);
    node.peerUp('n2');
    expect(getRecipients(node.propose(1, 'm'), 'gossip')).toHaveLength(3);
  });
});

describe('gossip options', () => {
  it.each([
    [{ variant: 'rumour' }, 'variant must be one of plumtree, flooding, fan-out'],
    [{ fanOutAmong: 'all' }, 'fanOutAmong must be one of links, voters'],
    [{ activeViewMax: 2 }, 'activeViewMax must be a whole number from 3 to 32'],
    [{ passiveWalkLength: 7 }, 'passiveWalkLength must not be above activeWalkLength'],
    [{ storedBytesMax: 16_384, payloadBytesMax: 16_385 }, 'storedBytesMax must not be below payloadBytesMax'],
    [{ antiEntropyMs: 99 }, 'antiEntropyMs must be 0, for none, or at least 100'],
    [{ fanout: 3 }, 'has no option "fanout"'],
    ['plumtree', 'Options must be an object'],
  ])('rejects %j with the error: %s', (given, why) => {
    expect(() => parseOptions(given)).toThrow(OptionsError);
    expect(() => parseOptions(given)).toThrow(why);
  });
});

describe('gossip messages', () => {
  const id = { origin: 'x', originIncarnation: 1, sequence: 1 };
  const good = [
    { type: 'join' },
    { type: 'forwardJoin', newNode: 'n', timeToLive: 6 },
    { type: 'neighbor', priority: 'high' },
    { type: 'neighborReply', accepted: true },
    { type: 'disconnect' },
    { type: 'keepalive' },
    { type: 'shuffle', shuffle: 1, timeToLive: 6, path: ['a'], nodes: ['a', 'b'] },
    { type: 'shuffleReply', shuffle: 1, path: ['a'], nodes: [] },
    { type: 'gossip', message: { ...id, payload: encodeTestPayload('m') }, round: 0, isRepair: false },
    { type: 'ihave', announcements: [{ ...id, round: 1 }] },
    { type: 'graft', message: id, round: 1 },
    { type: 'graft', message: null, round: 1 },
    { type: 'prune' },
    { type: 'digest', after: null, upTo: 'x 1', streams: [], isReply: false },
    {
      type: 'repair',
      messages: [{ message: { ...id, payload: encodeTestPayload('m') }, round: 1 }],
      more: false,
    },
  ];

  it.each(good)('parses a $type message and summarises it for display', (message) => {
    const parsed = gossipProtocol.parseMessage(message, 'server');
    expect(parsed).toEqual(message);
    expect(gossipProtocol.describe(parsed).kind).toMatch(/^[A-Z]/);
    expect(() => gossipProtocol.parseMessage({ ...message, more2: 1 }, 'server')).toThrow();
  });

  const nodes = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i}`);
  const stream = (ranges: unknown) => ({
    type: 'digest',
    after: null,
    upTo: null,
    streams: [{ origin: 'x', originIncarnation: 1, ranges }],
    isReply: false,
  });
  it.each([
    ['an unknown type', { type: 'gossipp' }],
    ['a time to live above the limit', { type: 'forwardJoin', newNode: 'n', timeToLive: 17 }],
    ['the id __proto__', { type: 'forwardJoin', newNode: '__proto__', timeToLive: 1 }],
    ['an id with a space', { type: 'forwardJoin', newNode: 'a 1', timeToLive: 1 }],
    ['an unknown priority', { type: 'neighbor', priority: 'middle' }],
    ['a path that is too long', { type: 'shuffle', shuffle: 1, timeToLive: 1, path: nodes(18), nodes: [] }],
    ['no path', { type: 'shuffle', shuffle: 1, timeToLive: 1, path: [], nodes: [] }],
    ['too many nodes', { type: 'shuffleReply', shuffle: 1, path: ['a'], nodes: nodes(50) }],
    ['sequence 0', { type: 'graft', message: { ...id, sequence: 0 }, round: 1 }],
    [
      'a sequence number above the counter limit',
      { type: 'graft', message: { ...id, sequence: 2 ** 49 }, round: 1 },
    ],
    ['too many hops', { type: 'graft', message: null, round: 10_001 }],
    ['no announcement', { type: 'ihave', announcements: [] }],
    [
      'too many announcements',
      { type: 'ihave', announcements: Array.from({ length: 257 }, () => ({ ...id, round: 1 })) },
    ],
    [
      'a payload that is too large',
      { type: 'gossip', message: { ...id, payload: new Uint8Array(65_537) }, round: 0, isRepair: false },
    ],
    [
      'ranges that overlap',
      stream([
        [1, 5],
        [4, 9],
      ]),
    ],
    ['a range that ends before it begins', stream([[5, 1]])],
    ['too many ranges', stream(Array.from({ length: 4_097 }, (_, i) => [3 * i + 1, 3 * i + 1]))],
  ])('rejects a message with %s', (_name, message) => {
    expect(() => gossipProtocol.parseMessage(message, 'server')).toThrow();
  });
});
