import { describe, expect, it } from 'vitest';
import { makePing, makePingReqResponse, TestDetector } from './detector.js';

const { createSettled } = TestDetector;
/**
 * The silence after which a peer is probed indirectly, in ms. This is when the suspicion level φ reaches 1.
 */
const probeMs = 629;
const suspectMs = 1_562;

/** Returns the nodes that were asked to probe node `b` indirectly since the last call. */
function askedForB(node: TestDetector): string[] {
  const requests = node.sent('pingReq').filter(({ message }) => message.target === 'b');
  node.clearEffects();
  return requests.map(({ to }) => to).sort();
}

describe('a silent node', () => {
  it('is probed indirectly, then suspected, then confirmed as failed, each at the expected time', () => {
    const node = createSettled(['b', 'c']);
    node.answering.delete('b');
    expect(node.timeline(suspectMs + 5_100)).toEqual([
      `${probeMs} asks c for b`,
      `${probeMs + 500} asks c for b`,
      `${suspectMs} node-suspected b 1 false`,
      `${suspectMs} suspect b`,
      `${suspectMs + 5_000} node-confirmed b 1`,
    ]);
  });

  it('is still probed on the usual schedule when another node has reported it as suspect', () => {
    const node = createSettled(['b', 'c']);
    node.answering.delete('b');
    node.deliver('c', makePing(1, { updates: [{ node: 'b', status: 'suspect', incarnation: 1 }] }));
    expect(node.timeline(5_100)).toEqual([
      `${probeMs} asks c for b`,
      `${probeMs} node-suspected b 1 true`,
      `${probeMs} suspect b`,
      `${probeMs + 500} asks c for b`,
      '5000 node-confirmed b 1',
    ]);
  });

  it('is suspected immediately on another node’s report if it has already been silent long enough', () => {
    const node = createSettled(['b', 'c']);
    node.answering.delete('b');
    node.advanceTime(probeMs);
    node.deliver('c', makePing(1, { updates: [{ node: 'b', status: 'suspect', incarnation: 1 }] }));
    expect(node.indicated()).toEqual(['suspect b']);
  });
});

it('the detector keeps suspecting a node that a peer reports as suspect at a higher incarnation number', () => {
  const node = createSettled(['b', 'c']);
  node.answering.delete('b');
  node.advanceTime(suspectMs);
  node.deliver('b', makePing(1));
  node.deliver('c', makePing(1, { updates: [{ node: 'b', status: 'suspect', incarnation: 2 }] }));
  expect(node.indicated()).toEqual(['suspect b']);
});

it('the detector sets only the heartbeat timer when there are no other members', () => {
  const node = TestDetector.createStarted([]);
  node.advanceTime(2_000);
  const timers = node.effects.flatMap((effect) => (effect.type === 'setTimer' ? [effect.timer] : []));
  expect(new Set(timers)).toEqual(new Set(['heartbeat']));
});

describe('a closed link', () => {
  it('triggers repeated indirect probes, and a suspicion once they time out', () => {
    const node = createSettled(['b', 'c', 'd', 'e', 'f'], { helpers: 1 });
    node.answering.delete('b');
    node.peerDown('b');
    const [helper] = askedForB(node);
    expect(node.timeline(5_000)).toEqual([
      ...[75, 150, 225, 300].map((ms) => `${ms} asks ${helper} for b`),
      '300 node-suspected b 1 false',
      '300 suspect b',
    ]);
  });

  it('causes a suspicion on schedule, even if attempts to reconnect keep failing', () => {
    const node = createSettled(['b', 'c']);
    node.answering.delete('b');
    for (let ms = 0; ms < 300; ms += 50) {
      expect(node.indicated()).toEqual([]);
      node.step({ type: 'connectFailed', peer: 'b' });
      node.advanceTime(50);
    }
    expect(node.indicated()).toEqual(['suspect b']);
  });

  it('is remembered even if it closes before the detector has started', () => {
    const node = new TestDetector(['b', 'c', 'd'], { helpers: 16 });
    node.peerDown('c');
    node.flush();
    node.peerDown('b');
    expect(askedForB(node)).toEqual(['d']);
  });
});

describe('the nodes that are asked to probe a target indirectly (helpers)', () => {
  it('are chosen only among connected, alive members other than the target', () => {
    const node = createSettled(['b', 'c', 'd', 'e', 'f'], { helpers: 16 });
    node.peerUp('stranger');
    node.deliver('f', makePing(1, { updates: [{ node: 'c', status: 'suspect', incarnation: 1 }] }));
    node.peerDown('d');
    node.answering.delete('b');
    node.advanceTime(probeMs);
    expect(askedForB(node)).toEqual(['e', 'f']);
  });

  it('are not asked again after they fail to reach the target', () => {
    const node = createSettled(['b', 'c', 'd', 'e', 'f'], { helpers: 2 });
    node.answering.delete('b');
    node.peerDown('b');
    const { sequence } = node.state;
    const [first = '', second = ''] = askedForB(node);
    node.deliver(first, makePingReqResponse(sequence, 'b', false));
    node.advanceTime(75);
    expect(askedForB(node)).toEqual([second]);
    for (const peer of [first, second]) node.peerDown(peer);
    node.clearEffects();
    node.advanceTime(75);
    expect(askedForB(node)).toEqual(['c', 'd', 'e', 'f'].filter((one) => ![first, second].includes(one)));
  });

  it('have duplicate, unsolicited and outdated failure reports ignored', () => {
    const node = createSettled(['b', 'c', 'd', 'e'], { helpers: 2 });
    node.answering.delete('b');
    node.peerDown('b');
    const { sequence } = node.state;
    const [first = '', second = ''] = askedForB(node);
    const other = ['c', 'd', 'e'].find((one) => one !== first && one !== second) ?? '';
    for (const helper of [first, first, other])
      node.deliver(helper, makePingReqResponse(sequence, 'b', false));
    node.deliver(second, makePingReqResponse(sequence - 1, 'b', false));
    expect(node.state.watches['b']?.probe?.refused).toEqual([first]);
    expect(node.indicated()).toEqual([]);
    node.deliver(second, makePingReqResponse(sequence, 'b', false));
    expect(node.indicated()).toEqual(['suspect b']);
    node.deliver(second, makePingReqResponse(sequence, 'stranger', false));
  });
});
