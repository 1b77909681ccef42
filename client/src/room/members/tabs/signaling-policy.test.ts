import { expect, test } from 'vitest';
import { createSigner, openTestRoom } from '../../../../testing/room/fixtures.js';
import { stub } from '../../../../testing/room/stub.js';
import type { LinkInfo, LinkState } from '../../../net/index.js';
import { SignalingPolicy, signalingReconnectDelayMs } from './signaling-policy.js';

function createPolicy(link: LinkState = 'direct') {
  const clock = { nowMs: 0 };
  const results: boolean[] = [];
  const first = openTestRoom(createSigner());
  const document = { version: first, workingGroups: null };
  let isHostPresent = false;
  const policy = new SignalingPolicy(
    stub({
      document,
      scheduler: { now: () => clock.nowMs },
      mesh: { links: () => new Map([[first.document.host, stub<LinkInfo>({ state: link })]]) },
      reachability: { isPresent: () => isHostPresent },
      setSignalingEnabled: (wanted) => results.push(wanted),
    }),
  );
  const update = (isTurnedOff: boolean, isWithHost: boolean): void => {
    document.version = { ...first, document: { ...first.document, signalingEnabled: !isTurnedOff } };
    isHostPresent = isWithHost;
    policy.update();
  };
  return { update, clock, results };
}

test('a tab disconnects from the signaling server when the host turns signaling off, and reconnects when it is turned on', () => {
  const { update, results } = createPolicy();
  update(false, true);
  expect(results).toEqual([]);
  update(true, true);
  update(true, true);
  update(false, true);
  expect(results).toEqual([false, true]);
});

test('a newly opened tab stays connected to the signaling server until it has reached the host', () => {
  const { update, clock, results } = createPolicy();
  update(true, false);
  clock.nowMs += 10 * signalingReconnectDelayMs;
  update(true, false);
  expect(results).toEqual([]);
  update(true, true);
  expect(results).toEqual([false]);
});

test('while signaling is off, a tab that loses the host reconnects to the server until the host is back', () => {
  const { update, clock, results } = createPolicy();
  update(true, true);
  clock.nowMs += signalingReconnectDelayMs - 1;
  update(true, false);
  expect(results).toEqual([false]);
  clock.nowMs += 1;
  update(true, false);
  expect(results).toEqual([false, true]);
  update(true, true);
  expect(results).toEqual([false, true, false]);
});

test('while signaling is off, a tab stays connected to the server if the server relays one of its links', () => {
  const { update, results } = createPolicy('relayed');
  update(true, true);
  expect(results).toEqual([]);
});
