import { expect, it } from 'vitest';
import { createMeshHarness, getLinkState } from '../../../testing/net/mesh-harness.js';
import { createForwardedSignal } from '../../../testing/net/virtual-identity.js';
import { encodeForwardingMessage } from '../signaling/forwarding-messages.js';

const request = { kind: 'request-offer', session: 's', initiatorSession: null };

/** Opens the page `m`, and returns functions that open other pages. */
function setUp() {
  const { clock, open, ...world } = createMeshHarness();
  open('m');
  const join = (id: string, neighbour = 'm') => {
    const page = open(id);
    page.mesh.want(neighbour, 'test');
    clock.run();
    return page;
  };
  const flood = (forwarder: string): void => {
    const { mesh } = join(forwarder);
    for (let i = 0; i < 300; i += 1) {
      const route = { from: `z${forwarder}${i}`, to: 'm', number: 1 };
      mesh.send('m', 'control', encodeForwardingMessage(createForwardedSignal(route, request, forwarder)));
    }
    clock.run();
  };
  return { ...world, clock, join, flood };
}

it('still accepts a link signaled through the server after all neighbours flood it with fake peers', () => {
  const { join, flood } = setUp();
  for (const forwarder of 'bcdefgh') flood(forwarder);
  expect(getLinkState(join('a'), 'm')).toBe('direct');
});

it('accepts 32 simultaneous links signaled through one neighbour after others flood it with fake peers', () => {
  const { clock, relay, join, flood } = setUp();
  join('b');
  const pages = Array.from({ length: 32 }, (_, i) => join(`a${i}`, 'b'));
  for (const forwarder of 'efg') flood(forwarder);
  relay.isDown = true;
  for (const { mesh } of pages) mesh.want('m', 'test');
  clock.run();
  expect(pages.map((page) => getLinkState(page, 'm'))).toEqual(pages.map(() => 'direct'));
});

it('limits the rate at which the offers of one peer open connections', () => {
  const { clock, relay, network } = setUp();
  const offer = (generation: number): void => {
    relay.deliver({ from: 'a', to: 'm', generation, data: { kind: 'offer', session: 's', sdp: '0' } });
    clock.run();
  };
  network.stuck = true;
  for (let generation = 1; generation < 500; generation += 1) offer(generation);
  expect(network.connections.length).toBe(32);
  clock.advance(1_000);
  offer(500);
  expect(network.connections.length).toBe(33);
});
