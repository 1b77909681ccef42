import { describe, expect, it } from 'vitest';
import { createFailureDetectorLayer } from '../detector.js';
import { parseDetectorOptions } from '../options.js';
import { makeAck, makePing, makePingReq, makePingReqResponse, TestDetector } from './detector.js';

const { createSettled } = TestDetector;

describe('a silent node', () => {
  it('is probed indirectly before it is suspected', () => {
    const node = createSettled(['b', 'c', 'd', 'e']);
    node.answering.delete('b');
    node.advanceTime(900);
    expect(node.sent('pingReq').map(({ message }) => message.target)).toContain('b');
    expect(node.indicated()).toEqual([]);
    node.advanceTime(1_200);
    expect(node.indicated()).toEqual(['suspect b']);
    expect(node.statusOf('b')).toBe('suspect 1');
  });

  it('is not suspected while another node can reach it with an indirect probe', () => {
    const node = createSettled(['b', 'c', 'd', 'e']);
    node.answering.delete('b');
    for (let i = 0; i < 100; i++) {
      node.clearEffects();
      node.advanceTime(100);
      const request = node.sent('pingReq').at(-1);
      if (request !== undefined)
        node.deliver(request.to, makePingReqResponse(request.message.sequence, 'b', true));
      expect(node.indicated()).toEqual([]);
    }
  });

  it('is still suspected if a successful response to an outdated indirect probe arrives', () => {
    const node = createSettled(['b', 'c', 'd', 'e']);
    node.answering.delete('b');
    node.advanceTime(900);
    const early = node.sent('pingReq')[0];
    if (early === undefined) throw new Error('no PING-REQ was sent');
    node.deliver('b', makeAck(0));
    for (let i = 0; i < 30; i++) {
      node.advanceTime(100);
      node.deliver(early.to, makePingReqResponse(early.message.sequence, 'b', true));
    }
    expect(node.indicated()).toEqual(['suspect b']);
  });

  it('takes longer to be suspected if its heartbeats were irregular', () => {
    const noticedAfter = (everyMs: number): number => {
      const node = createSettled(['b', 'c', 'd'], { windowSize: 10 });
      for (let i = 0; i < 12; i++) {
        node.answering.delete('b');
        node.advanceTime(everyMs);
        node.answering.add('b');
        node.advanceTime(500);
      }
      node.answering.delete('b');
      node.clearEffects();
      const from = node.nowMs;
      while (!node.indicated().includes('suspect b')) node.advanceTime(10);
      return node.nowMs - from;
    };
    expect(noticedAfter(1_000)).toBeGreaterThan(noticedAfter(0) + 500);
  });

  it('is confirmed as failed if it does not refute the suspicion in time', () => {
    const node = createSettled(['b', 'c', 'd']);
    node.answering.delete('b');
    node.advanceTime(2_500);
    expect(node.statusOf('b')).toBe('suspect 1');
    node.advanceTime(5_000);
    expect(node.statusOf('b')).toBe('confirmed 1');
    node.clearEffects();
    node.advanceTime(10_000);
    const tries = node.sent('ping').filter(({ to }) => to === 'b');
    expect(tries).toHaveLength(5);
    expect(tries[0]?.message.suspectedIncarnation).toBe(1);
    // One helper is asked too, because it may know of a refutation.
    expect(node.sent('pingReq')).toHaveLength(5);
  });

  it('is trusted again only after it refutes the suspicion with a higher incarnation number', () => {
    const node = createSettled(['b', 'c', 'd']);
    node.answering.delete('b');
    node.advanceTime(2_500);
    node.clearEffects();
    node.deliver('b', makePing(9));
    expect(node.indicated()).toEqual([]);
    expect(node.sent('ack').at(-1)?.message.suspectedIncarnation).toBe(1);
    node.deliver('b', makePing(10, { incarnation: 2 }));
    expect(node.indicated()).toEqual(['trust b']);
  });
});

describe('a closed link to a peer', () => {
  it('makes the detector suspect the peer immediately if no other node can probe it', () => {
    const node = createSettled(['b']);
    node.answering.delete('b');
    node.peerDown('b');
    expect(node.indicated()).toEqual(['suspect b']);
  });

  it('leaves the suspicion to the timeout if probesClosedLinks is off', () => {
    const node = createSettled(['b'], { probesClosedLinks: false });
    node.answering.delete('b');
    node.peerDown('b');
    expect(node.indicated()).toEqual([]);
    node.advanceTime(3_000);
    expect(node.indicated()).toEqual(['suspect b']);
  });

  it('makes the detector suspect the peer once all nodes asked to probe it report that they have no link either', () => {
    const node = createSettled(['b', 'c', 'd']);
    node.answering.delete('b');
    node.peerDown('b');
    const requests = node.sent('pingReq');
    expect(requests.map(({ to }) => to).sort()).toEqual(['c', 'd']);
    const [first, second] = requests;
    if (first === undefined || second === undefined) throw new Error('expected two PING-REQ messages');
    node.deliver(first.to, makePingReqResponse(first.message.sequence, 'b', false));
    expect(node.indicated()).toEqual([]);
    node.advanceTime(100);
    // Another round has started meanwhile, but the first helper's response still counts.
    node.deliver(second.to, makePingReqResponse(second.message.sequence, 'b', false));
    expect(node.indicated()).toEqual(['suspect b']);
  });

  it('does not make the detector suspect the peer if an indirect probe reaches it', () => {
    const node = createSettled(['b', 'c', 'd']);
    node.answering.delete('b');
    node.peerDown('b');
    const [request] = node.sent('pingReq');
    if (request === undefined) throw new Error('no PING-REQ was sent');
    node.deliver(request.to, makePingReqResponse(request.message.sequence, 'b', true));
    node.advanceTime(500);
    expect(node.indicated()).toEqual([]);
  });

  it('makes the detector answer a PING-REQ for that peer with a failure', () => {
    const node = createSettled(['b', 'c']);
    node.answering.delete('b');
    node.peerDown('b');
    node.clearEffects();
    node.deliver('c', makePingReq(3, 'b'));
    expect(node.sent('pingReqResponse')[0]?.message).toMatchObject({
      sequence: 3,
      target: 'b',
      reached: false,
    });
  });
});

describe('a node that is asked to probe a target indirectly', () => {
  it('updates its record of the target’s status from a PING-REQ or from the response to one', () => {
    const node = createSettled(['b', 'c']);
    node.answering.clear();
    node.deliver('c', makePingReq(7, 'b', { status: 'suspect', incarnation: 3 }));
    expect(node.statusOf('b')).toBe('suspect 3');
    expect(node.sent('ping').at(-1)).toMatchObject({ to: 'b', message: { suspectedIncarnation: 3 } });
    node.deliver('c', makePingReqResponse(7, 'b', false, { status: 'alive', incarnation: 4 }));
    expect(node.statusOf('b')).toBe('alive 4');
  });

  it('pings the target and relays its ACK without keeping any state', () => {
    const node = createSettled(['b', 'c']);
    node.answering.clear();
    const before = structuredClone(node.state);
    node.deliver('c', makePingReq(7, 'b'));
    expect(node.sent('ping').at(-1)).toMatchObject({ to: 'b', message: { sequence: 7, onBehalfOf: 'c' } });
    expect(node.state).toEqual(before);
    node.deliver('b', makeAck(7, {}, 'c'));
    expect(node.sent('pingReqResponse')[0]).toMatchObject({
      to: 'c',
      message: { sequence: 7, target: 'b', reached: true },
    });
  });

  it('relays an ACK only to a known member', () => {
    const node = createSettled(['b', 'c']);
    node.deliver('b', makeAck(7, {}, 'stranger'));
    expect(node.sent('pingReqResponse')).toEqual([]);
  });
});

describe('a suspicion reported by another node', () => {
  const suspect = { updates: [{ node: 'b', status: 'suspect', incarnation: 1 }] } as const;

  it('is not reported to the application until this node also gets no response from the suspect', () => {
    const node = createSettled(['b', 'c', 'd']);
    node.answering.delete('b');
    node.deliver('c', makePing(1, suspect));
    expect(node.indicated()).toEqual([]);
    node.advanceTime(550);
    expect(node.sent('ping').find(({ to }) => to === 'b')?.message.suspectedIncarnation).toBe(1);
    node.advanceTime(500);
    expect(node.indicated()).toEqual(['suspect b']);
  });

  it('is reported to the application if the suspect responds but does not refute it in time', () => {
    const node = createSettled(['b', 'c', 'd']);
    node.deliver('c', makePing(1, suspect));
    node.advanceTime(4_999);
    expect(node.indicated()).toEqual([]);
    node.advanceTime(1);
    expect(node.indicated()).toEqual(['suspect b']);
  });

  it('makes this node ping the suspect even if it was not monitoring it', () => {
    const node = createSettled(['b', 'c', 'd'], { watchedMax: 1 });
    const [other = ''] = ['b', 'c', 'd'].filter((one) => node.state.watches[one] === undefined);
    node.answering.delete(other);
    node.deliver('c', makePing(1, { updates: [{ node: other, status: 'suspect', incarnation: 1 }] }));
    expect(node.sent('ping').at(-1)).toMatchObject({ to: other, message: { suspectedIncarnation: 1 } });
    node.advanceTime(800);
    expect(node.indicated()).toEqual([]);
    node.advanceTime(100);
    expect(node.indicated()).toEqual([`suspect ${other}`]);
  });

  it('does not get a later deadline for refutation when a second node reports it', () => {
    const node = createSettled(['b', 'c', 'd']);
    node.answering.delete('b');
    node.deliver('c', makePing(1, suspect));
    node.advanceTime(4_000);
    node.deliver('d', makePing(1, suspect));
    node.advanceTime(1_000);
    expect(node.statusOf('b')).toBe('confirmed 1');
  });
});

describe('dissemination of updates', () => {
  it('piggybacks each status update on λ ln(n + 1) messages', () => {
    const node = createSettled(['b', 'c', 'd', 'e', 'f'], { updatesMax: 1, lambda: 2 });
    node.deliver('c', makePing(1, { updates: [{ node: 'b', status: 'alive', incarnation: 5 }] }));
    node.deliver('c', makePing(2, { updates: [{ node: 'd', status: 'alive', incarnation: 5 }] }));
    for (let i = 0; i < 30; i++) node.deliver('e', makePing(3 + i));
    const updates = node.sent('ack').map(({ message }) => message.updates);
    expect(Math.max(...updates.map(({ length }) => length))).toBe(1);
    const carried = updates.flat().map((update) => update.node);
    const each = Math.ceil(2 * Math.log(7));
    expect(carried.filter((about) => about === 'b')).toHaveLength(each);
    expect(carried.filter((about) => about === 'd')).toHaveLength(each);
    expect(new Set(carried.slice(-2))).toEqual(new Set(['b', 'd']));
  });
});

it('does not piggyback an update about the receiver itself', () => {
  const node = createSettled(['b', 'c']);
  node.deliver('c', makePing(1, { updates: [{ node: 'b', status: 'alive', incarnation: 5 }] }));
  node.deliver('b', makePing(1));
  expect(node.sent('ack').at(-1)).toMatchObject({ to: 'b', message: { updates: [] } });
});

it('answers a PING without re-evaluating suspicions', () => {
  const node = createSettled(['b', 'c']);
  node.deliver('b', makePing(1));
  expect(node.effects.map(({ type }) => type)).toEqual(['send']);
});

it('reads the detector’s options from those of the enclosing protocol', () => {
  const options = { detector: parseDetectorOptions({ heartbeatMs: 77 }) };
  const { process, runsAt } = createFailureDetectorLayer((all: typeof options) => all.detector);
  const state = process.create({ self: 'a', run: 'run', voters: ['a'], seed: 1, options });
  expect(state.options.heartbeatMs).toBe(77);
  expect(runsAt).toBe('servers');
});

describe('a detector that was paused', () => {
  it('does not suspect peers for the time during which it was paused', () => {
    const node = createSettled(['b', 'c', 'd']);
    node.answering.clear();
    node.sleep(60_000);
    node.step({ type: 'clockJumped', byMs: 60_000 });
    node.advanceTime(600);
    expect(node.indicated()).toEqual([]);
  });

  it('detects the pause from its late timer even without a clockJumped event', () => {
    const node = createSettled(['b', 'c', 'd']);
    node.answering.clear();
    node.sleep(60_000);
    node.advanceTime(600);
    expect(node.indicated()).toEqual([]);
    node.advanceTime(2_000);
    expect(node.indicated()).toHaveLength(3);
  });

  it('restarts the timeouts of its peers after the cluster’s speed changes', () => {
    const node = createSettled(['b', 'c', 'd']);
    node.answering.clear();
    node.advanceTime(1_000);
    node.step({ type: 'clockJumped', byMs: 0 });
    node.advanceTime(900);
    expect(node.indicated()).toEqual([]);
  });

  it('still suspects a failed node when it is paused repeatedly', () => {
    const node = createSettled(['b', 'c', 'd']);
    node.answering.delete('b');
    for (let i = 0; i < 30; i++) {
      node.sleep(2_000);
      node.step({ type: 'clockJumped', byMs: 2_000 });
      node.advanceTime(1);
    }
    expect(node.indicated()).toContain('suspect b');
    expect(node.indicated()).not.toContain('suspect c');
  });
});

describe('a detector in a large cluster', () => {
  const others = Array.from({ length: 40 }, (_, i) => `n${i + 1}`);

  it('monitors only a limited subset of the nodes, and requests links to those', () => {
    const node = TestDetector.createStarted(others);
    const requested = node.effects.flatMap((effect) => (effect.type === 'connect' ? [effect.peer] : []));
    expect(requested.sort()).toEqual(Object.keys(node.state.watches).sort());
    expect(requested).toHaveLength(11);
    node.clearEffects();
    node.advanceTime(5_000);
    expect(node.sent('ping')).toHaveLength(110);
  });

  it('eventually monitors every node', () => {
    const node = TestDetector.createStarted(others, { rotateMs: 1_000 });
    const seen = new Set<string>();
    for (let i = 0; i < 400; i++) {
      node.advanceTime(500);
      for (const other of Object.keys(node.state.watches)) seen.add(other);
    }
    expect([...seen].sort()).toEqual([...others].sort());
  });

  it('keeps monitoring an unresponsive node until its failure is confirmed', () => {
    const node = TestDetector.createStarted(others, { rotateMs: 100 });
    node.answering.delete('n1');
    node.advanceTime(120_000);
    expect(node.statusOf('n1')).toMatch(/confirmed/);
  });
});

it('keeps its state as plain data that survives a JSON round trip', () => {
  const node = createSettled(['b', 'c', 'd']);
  node.answering.delete('b');
  node.advanceTime(1_000);
  expect(JSON.parse(JSON.stringify(node.state))).toEqual(node.state);
});
