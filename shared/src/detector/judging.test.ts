import { describe, expect, it } from 'vitest';
import { ping, response, TestDetector } from './testing/index.js';

const { settled } = TestDetector;
/** φ reaches 1 after 628.2 ms of silence. It reaches 8 after 1561.2 ms, including the acceptable pause. */
const doubtMs = 629;
const suspectMs = 1_562;

/** Returns the helpers that were asked to probe `b` since the last call. */
function askedForB(node: TestDetector): string[] {
  const requests = node.sent('pingReq').filter(({ message }) => message.target === 'b');
  node.forget();
  return requests.map(({ to }) => to).sort();
}

describe('a silent node', () => {
  it('is probed, suspected and confirmed at the expected times', () => {
    const node = settled(['b', 'c']);
    node.answering.delete('b');
    expect(node.timeline(suspectMs + 5_100)).toEqual([
      `${doubtMs} asks c for b`,
      `${doubtMs + 500} asks c for b`,
      `${suspectMs} node-suspected b 1 false`,
      `${suspectMs} suspect b`,
      `${suspectMs + 5_000} node-confirmed b 1`,
    ]);
  });

  it('is still probed on the usual schedule when another node has reported it as suspect', () => {
    const node = settled(['b', 'c']);
    node.answering.delete('b');
    node.hear('c', ping(1, { updates: [{ node: 'b', status: 'suspect', incarnation: 1 }] }));
    expect(node.timeline(5_100)).toEqual([
      `${doubtMs} asks c for b`,
      `${doubtMs} node-suspected b 1 true`,
      `${doubtMs} suspect b`,
      `${doubtMs + 500} asks c for b`,
      '5000 node-confirmed b 1',
    ]);
  });

  it('is suspected immediately on another node’s report if it has already been silent long enough', () => {
    const node = settled(['b', 'c']);
    node.answering.delete('b');
    node.pass(doubtMs);
    node.hear('c', ping(1, { updates: [{ node: 'b', status: 'suspect', incarnation: 1 }] }));
    expect(node.indicated()).toEqual(['suspect b']);
  });
});

it('keeps a suspicion when another node reports the suspect at a higher incarnation number', () => {
  const node = settled(['b', 'c']);
  node.answering.delete('b');
  node.pass(suspectMs);
  node.hear('b', ping(1));
  node.hear('c', ping(1, { updates: [{ node: 'b', status: 'suspect', incarnation: 2 }] }));
  expect(node.indicated()).toEqual(['suspect b']);
});

it('sets only the heartbeat timer when there are no other members', () => {
  const node = TestDetector.begun([]);
  node.pass(2_000);
  const timers = node.effects.flatMap((effect) => (effect.type === 'setTimer' ? [effect.timer] : []));
  expect(new Set(timers)).toEqual(new Set(['heartbeat']));
});

describe('a closed link', () => {
  it('triggers repeated probes through the same helpers, and a suspicion when they time out', () => {
    const node = settled(['b', 'c', 'd', 'e', 'f'], { helpers: 1 });
    node.answering.delete('b');
    node.event({ type: 'peerDown', peer: 'b' });
    const [helper] = askedForB(node);
    expect(node.timeline(5_000)).toEqual([
      ...[75, 150, 225, 300].map((ms) => `${ms} asks ${helper} for b`),
      '300 node-suspected b 1 false',
      '300 suspect b',
    ]);
  });

  it('is handled like a failed connection attempt, and repeated failures do not delay the suspicion', () => {
    const node = settled(['b', 'c']);
    node.answering.delete('b');
    for (let ms = 0; ms < 300; ms += 50) {
      expect(node.indicated()).toEqual([]);
      node.event({ type: 'connectFailed', peer: 'b' });
      node.pass(50);
    }
    expect(node.indicated()).toEqual(['suspect b']);
  });

  it('is recorded even before the detector has started', () => {
    const node = new TestDetector(['b', 'c', 'd'], { helpers: 16 });
    node.event({ type: 'peerDown', peer: 'c' });
    node.persisted();
    node.event({ type: 'peerDown', peer: 'b' });
    expect(askedForB(node)).toEqual(['d']);
  });
});

describe('helpers for indirect probes', () => {
  it('chooses only connected, alive members other than the target', () => {
    const node = settled(['b', 'c', 'd', 'e', 'f'], { helpers: 16 });
    node.event({ type: 'peerUp', peer: 'stranger' });
    node.hear('f', ping(1, { updates: [{ node: 'c', status: 'suspect', incarnation: 1 }] }));
    node.event({ type: 'peerDown', peer: 'd' });
    node.answering.delete('b');
    node.pass(doubtMs);
    expect(askedForB(node)).toEqual(['e', 'f']);
  });

  it('does not ask a failed helper again, and picks new helpers only once the old ones disconnect', () => {
    const node = settled(['b', 'c', 'd', 'e', 'f'], { helpers: 2 });
    node.answering.delete('b');
    node.event({ type: 'peerDown', peer: 'b' });
    const { sequence } = node.state;
    const [first = '', second = ''] = askedForB(node);
    node.hear(first, response(sequence, 'b', false));
    node.pass(75);
    expect(askedForB(node)).toEqual([second]);
    for (const peer of [first, second]) node.event({ type: 'peerDown', peer });
    node.forget();
    node.pass(75);
    expect(askedForB(node)).toEqual(['c', 'd', 'e', 'f'].filter((one) => ![first, second].includes(one)));
  });

  it('counts a failure only once, only from a helper that was asked, and only for the current probe', () => {
    const node = settled(['b', 'c', 'd', 'e'], { helpers: 2 });
    node.answering.delete('b');
    node.event({ type: 'peerDown', peer: 'b' });
    const { sequence } = node.state;
    const [first = '', second = ''] = askedForB(node);
    const other = ['c', 'd', 'e'].find((one) => one !== first && one !== second) ?? '';
    for (const helper of [first, first, other]) node.hear(helper, response(sequence, 'b', false));
    node.hear(second, response(sequence - 1, 'b', false));
    expect(node.state.watches['b']?.probe?.refused).toEqual([first]);
    expect(node.indicated()).toEqual([]);
    node.hear(second, response(sequence, 'b', false));
    expect(node.indicated()).toEqual(['suspect b']);
    node.hear(second, response(sequence, 'stranger', false));
  });
});
