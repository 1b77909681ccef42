import { expect, test, vi } from 'vitest';
import { stub } from '../../../../testing/room/stub.js';
import type { LinkInfo } from '../../../net/index.js';
import { TunnelRouter } from './tunnel-router.js';

const packet = new Uint8Array(16 * 1024);

/** Creates a router whose neighbours `a` and `b` are both linked to `z`. */
function createRouter(isLargeRoom = true) {
  const [send, refuse, onPacket] = [vi.fn(), vi.fn(), vi.fn()];
  const router = new TunnelRouter(
    stub({
      self: 'self',
      scheduler: { now: () => 0 },
      controlPlane: { send, refuse },
      mesh: {
        on: () => () => undefined,
        links: () => new Map(['a', 'b'].map((id) => [id, stub<LinkInfo>({ state: 'direct' })])),
      },
      document: { isRemoved: () => false },
      roster: {
        linksOf: (node) => (node === 'z' ? ['a', 'asleep', 'b'] : []),
      },
      reachability: { peers: new Set(), isPresent: () => true, isLargeRoom, isPartial: false },
    }),
  );
  router.onPacket = onPacket;
  const receive = (from: string, ...route: string[]) =>
    router.receive(from, { type: 'tunnel', route, packet });
  return { router, receive, send, refuse, onPacket };
}

test('a forwarding tab routes around an unresponsive next hop, without revisiting an earlier hop', () => {
  const { receive, send } = createRouter();
  receive('a', 'a', 'self', 'asleep', 'z');
  expect(send.mock.calls).toMatchObject([['b', { route: ['a', 'self', 'b', 'z'] }]]);
});

test('a sender switches to an untried route after each failure, and starts over when all have failed', () => {
  const { router, send } = createRouter();
  for (let i = 0; i < 3; i++) {
    router.send('z', packet);
    router.reroute('z');
  }
  expect(send.mock.calls.map(([to]) => to)).toEqual(['a', 'b', 'a']);
});

test('a packet is refused unless its route includes the link on which it arrived', () => {
  const { receive, send, refuse } = createRouter();
  receive('a', 'z', 'self', 'b');
  receive('a', 'self', 'b');
  receive('a', 'a', 'b');
  receive('a');
  expect([send.mock.calls.length, refuse.mock.calls.length]).toEqual([0, 4]);
});

test('a flood of packets from one neighbour does not use up the rate limit of another neighbour', () => {
  const { receive, onPacket } = createRouter();
  for (let i = 0; i < 600; i++) receive('a', 'a', 'self');
  expect(onPacket).toHaveBeenCalledTimes(512);
  receive('b', 'b', 'self');
  expect(onPacket).toHaveBeenCalledTimes(513);
});

test.each([
  ['large', 256],
  ['small', 0],
])('in a %s room, a flood through many neighbours puts %i packets on one link', (size, count) => {
  const { receive, send } = createRouter(size === 'large');
  for (let i = 0; i < 900; i++) receive(`x${i % 9}`, 'attacker', `x${i % 9}`, 'self', 'b');
  expect(send).toHaveBeenCalledTimes(count);
});

test('replies take the route of a packet only once the packet has proved to be authentic', () => {
  const { router, receive, send, onPacket } = createRouter();
  receive('b', 'z', 'b', 'self');
  router.send('z', packet);
  onPacket.mock.lastCall?.[2]();
  router.send('z', packet);
  expect(send.mock.calls.map(([to]) => to)).toEqual(['a', 'b']);
});

test('a flood from one neighbour leaves capacity to forward the packets of another', () => {
  const { receive, send } = createRouter();
  for (let i = 0; i < 500; i++) receive('eve', 'eve', 'self', 'b');
  receive('a', 'a', 'self', 'b');
  expect(send.mock.lastCall).toMatchObject(['b', { route: ['a', 'self', 'b'] }]);
});
