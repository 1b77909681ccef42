import { deflate, encodeValue, eventWords, valueLimits } from '@quorate/shared/wire';
import { describe, expect, test } from 'vitest';
import type { Lane, Mesh, MeshListener } from '../../mesh/index.js';
import { VirtualClock } from '../../mesh/virtual-network.js';
import {
  encodeRefusal,
  encodeSystem,
  type News,
  type Refusal,
  type SystemMessage,
  systemVersion,
} from './messages.js';
import { SystemPlane } from './system-plane.js';

type Sent = { readonly lane: Lane; readonly frame: Uint8Array };

const own = 'tab1'.padEnd(26, 'a');
const other = 'tab2'.padEnd(26, 'a');

/** A plane on a mesh whose frames lie in a list until a test hands them on. */
function plane(self = own, peer = other, isPartial = true) {
  const sent: Sent[] = [];
  const heard: SystemMessage[] = [];
  const bad: Refusal[] = [];
  const refused: Refusal[] = [];
  const traces: Uint8Array[] = [];
  const clock = new VirtualClock();
  let listener: MeshListener = {};
  const mesh: Pick<Mesh, 'send' | 'on' | 'links'> = {
    links: () => new Map(),
    send: (_peer, lane, frame) => {
      sent.push({ lane, frame });
      return 'sent';
    },
    on: (given) => {
      listener = given;
      return () => undefined;
    },
  };
  const made = new SystemPlane(
    mesh as Mesh,
    {
      onMessage: (_from, message) => heard.push(message),
      onLabFrame: () => undefined,
      onTraceFrame: (_from, frame) => traces.push(frame),
      onPeer: () => undefined,
      onBadMessage: (_from, refusal) => bad.push(refusal),
      onRefused: (_by, refusal) => refused.push(refusal),
    },
    {
      self,
      scheduler: clock,
      seed: 1,
      incarnation: 1,
      isRemoved: () => false,
      isPartial: () => isPartial,
      isHere: () => true,
      onWishes: () => undefined,
    },
  );
  const receive = (lane: Lane, frame: Uint8Array): void =>
    listener.onFrame?.(peer, lane, new Uint8Array(frame));
  return {
    made,
    sent,
    heard,
    bad,
    refused,
    traces,
    clock,
    receive,
    up: () => listener.onUp?.(peer),
    accuse: () => listener.onAccused?.(peer, 'malformed'),
  };
}

/** Two planes whose overlays have become neighbours, with nothing on its way between them. */
function neighbours() {
  const [a, b] = [plane(), plane(other, own)];
  const carry = (): void => {
    while (a.sent.length + b.sent.length > 0) {
      for (const { lane, frame } of a.sent.splice(0)) b.receive(lane, frame);
      for (const { lane, frame } of b.sent.splice(0)) a.receive(lane, frame);
    }
  };
  for (const { up } of [a, b]) up();
  carry();
  return { a, b, carry };
}

const summary = (n: number): News => ({
  type: 'summary',
  events: Array.from({ length: 40 }, (_, i) => ({ type: 'note', node: 'n1', seq: n + i, code: 'a-note' })),
  touched: {},
});

test('news that is long goes deflated, and comes in whole and in order', () => {
  const { a, b } = neighbours();
  for (let n = 0; n < 10; n += 1) a.made.spread(summary(n));
  // Each goes over the link, and as gossip for the tabs beyond it.
  expect(a.sent).toHaveLength(20);
  for (const { lane, frame } of a.sent) {
    expect(lane).toBe('control');
    expect(frame.length).toBeLessThan(600);
    b.receive(lane, frame);
  }
  expect(b.heard).toEqual(Array.from({ length: 10 }, (_, n) => summary(n)));
});

test('traces go in bulk, and are not looked at here', () => {
  const { a, b } = neighbours();
  a.made.sendTrace(other, Uint8Array.of(1, 2, 3));
  expect(a.sent.map(({ lane }) => lane)).toEqual(['bulk']);
  for (const { lane, frame } of a.sent) b.receive(lane, frame);
  expect(b.traces).toEqual([Uint8Array.of(1, 2, 3)]);
});

/** Gossip of a tab that is linked to neither plane, with any payload. */
function gossipOf(sequence: number, payload: Uint8Array): Uint8Array<ArrayBuffer> {
  const message = { origin: 'tab3'.padEnd(26, 'a'), incarnation: 1, sequence, payload };
  return encodeSystem({ type: 'overlay', message: { type: 'gossip', message, round: 0, isRepair: false } });
}

test('news that grows without bound, or is no deflated one, is told of, goes no further, and harms no later one', () => {
  const { a, b } = neighbours();
  b.receive('control', gossipOf(1_001, deflate(new Uint8Array(5_000_000))));
  b.receive('control', gossipOf(1_002, Uint8Array.of(1, 2, 3)));
  b.receive('control', gossipOf(1_003, deflate(encodeSystem({ type: 'digest', document: 1, tabs: 1 }))));
  expect(b.bad).toMatchObject([
    { plane: 'system', code: 'oversized', message: expect.stringContaining('bytes when inflated') },
    { plane: 'system', code: 'malformed' },
    { plane: 'system', code: 'malformed', message: 'digest is no news' },
  ]);
  a.made.spread(summary(0));
  for (const { lane, frame } of a.sent) b.receive(lane, frame);
  expect(b.heard).toEqual([summary(0)]);
});

test('a neighbour that passes on more than one may is told so, and what it sends beyond is dropped', async () => {
  const { a, b } = neighbours();
  const payload = deflate(encodeSystem({ type: 'wantSummaries' }), eventWords);
  for (let sequence = 1; sequence <= 2_500; sequence += 1) b.receive('control', gossipOf(sequence, payload));
  expect(b.heard).toHaveLength(2_000);
  expect(b.bad[0]).toMatchObject({ code: 'too-often' });
  b.clock.advance(10_000);
  a.made.spread({ type: 'flash', node: own, serial: 9_999 });
  for (const { lane, frame } of a.sent.splice(0)) b.receive(lane, frame);
  expect(b.heard.at(-1)).toMatchObject({ serial: 9_999 });
});

test('a repair that nobody asked for, and what is no gossip at all, are refused', () => {
  const { b } = neighbours();
  const payload = deflate(encodeSystem(summary(0)));
  const message = { origin: own, incarnation: 1, sequence: 1, payload };
  for (const given of [
    { type: 'repair', messages: [{ message, round: 0 }], more: false },
    { type: 'explode' },
    3,
  ])
    b.receive('control', encodeSystem({ type: 'overlay', message: given }));
  expect(b.heard).toEqual([]);
  expect(b.bad.map(({ code }) => code)).toEqual(['malformed', 'malformed', 'malformed']);
});

/** The answers to the sender of `frame`: the frames that come back, as a plane of its own reads them. */
function answerTo(lane: Lane, frame: Uint8Array): readonly Refusal[] {
  const receiver = plane();
  const sender = plane(other, own);
  receiver.receive(lane, frame);
  for (const { lane: answered, frame: answer } of receiver.sent) sender.receive(answered, answer);
  expect(sender.sent).toEqual([]);
  expect(sender.bad).toEqual([]);
  return sender.refused;
}

describe('the sender of something bad', () => {
  const cases: readonly [string, Uint8Array, string][] = [
    ['no value', new Uint8Array([0xc1]), 'malformed'],
    ['an unknown message', encodeValue([systemVersion, { type: 'explode' }]), 'malformed'],
    ['an older version', encodeValue([systemVersion - 1, { type: 'wantSummaries' }]), 'wrong-version'],
    ['a newer version of another form', encodeValue({ version: systemVersion + 1 }), 'wrong-version'],
    [
      'too long a text',
      encodeValue([
        systemVersion,
        { type: 'ordered', id: 1, error: 'x'.repeat(valueLimits.stringBytesMax + 1) },
      ]),
      'oversized',
    ],
  ];
  test.each(cases)('is told: %s', (_, frame, code) => {
    expect(answerTo('control', frame)).toMatchObject([
      { plane: 'system', code, message: expect.stringMatching(/./) },
    ]);
  });

  test('is told what the lab found, too', () => {
    const receiver = plane();
    receiver.made.refuse(other, { plane: 'lab', code: 'wrong-version', message: 'reload the tab' });
    const [answer] = receiver.sent;
    if (answer === undefined) throw new Error('nothing was sent');
    const sender = plane();
    sender.receive(answer.lane, answer.frame);
    expect(sender.refused).toEqual([{ plane: 'lab', code: 'wrong-version', message: 'reload the tab' }]);
  });

  test('is told only so often, however much it sends, and again later', () => {
    const { receive, sent, bad, clock } = plane();
    for (let i = 0; i < 1_000; i += 1) receive('control', new Uint8Array([0xc1]));
    expect([sent.length, bad.length]).toEqual([5, 5]);
    clock.advance(10_000);
    receive('control', new Uint8Array([0xc1]));
    expect(sent).toHaveLength(6);
  });
});

describe('a refusal', () => {
  test.each([
    ['of planes and codes to come', encodeRefusal({ plane: 'gossip', code: 'unheard-of', message: 'no' })],
    ['with more than is known', encodeValue(['refused', 'lab', 'malformed', 'no', { since: 3 }])],
    ['without anything', encodeValue(['refused'])],
    ['of the wrong types', encodeValue(['refused', 1, {}, [[]]])],
    ['of endless length', encodeValue(['refused', 'x'.repeat(9_000), 'y'.repeat(9_000), 'z'.repeat(9_000)])],
  ])('%s is read, cut short, and never answered', (_, frame) => {
    const { receive, sent, bad, refused } = plane();
    receive('control', frame);
    expect([sent, bad]).toEqual([[], []]);
    expect(refused).toHaveLength(1);
    expect(JSON.stringify(refused).length).toBeLessThan(500);
  });

  test('is heard only so often of one peer', () => {
    const { receive, refused, accuse } = plane();
    for (let i = 0; i < 100; i += 1) {
      receive('control', encodeRefusal({ plane: 'lab', code: 'malformed', message: '' }));
      accuse();
    }
    expect(refused).toHaveLength(5);
  });
});

test('a tab that is linked to all tells them by itself, and nobody passes it on', () => {
  const [a, b] = [plane(own, other, false), plane(other, own, false)];
  a.up();
  b.up();
  a.sent.length = 0;
  b.sent.length = 0;
  for (let n = 0; n < 3; n += 1) a.made.spread(summary(n));
  for (const { lane, frame } of a.sent) b.receive(lane, frame);
  expect(b.heard).toEqual([summary(0), summary(1), summary(2)]);
  expect(b.sent).toEqual([]);
});
