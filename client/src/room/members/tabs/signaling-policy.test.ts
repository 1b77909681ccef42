import { expect, test } from 'vitest';
import {
  computeSignalingConditions,
  SignalingPolicy,
  signalingReconnectDelayMs,
} from './signaling-policy.js';

function createPolicy() {
  const clock = { nowMs: 0 };
  const results: boolean[] = [];
  const made = new SignalingPolicy(
    (wanted) => results.push(wanted),
    () => clock.nowMs,
  );
  return { made, clock, results };
}

test('a tab disconnects from the signaling server when the host turns signaling off, and reconnects when it is turned on', () => {
  const { made, results } = createPolicy();
  made.updateConnection(false, true);
  expect(results).toEqual([]);
  made.updateConnection(true, true);
  made.updateConnection(true, true);
  made.updateConnection(false, true);
  expect(results).toEqual([false, true]);
});

test('a newly opened tab stays connected to the signaling server until it has reached the host', () => {
  const { made, clock, results } = createPolicy();
  made.updateConnection(true, false);
  clock.nowMs += 10 * signalingReconnectDelayMs;
  made.updateConnection(true, false);
  expect(results).toEqual([]);
  made.updateConnection(true, true);
  expect(results).toEqual([false]);
});

test('while signaling is off, a tab that loses the host reconnects to the server until the host is back', () => {
  const { made, clock, results } = createPolicy();
  made.updateConnection(true, true);
  clock.nowMs += signalingReconnectDelayMs - 1;
  made.updateConnection(true, false);
  expect(results).toEqual([false]);
  clock.nowMs += 1;
  made.updateConnection(true, false);
  expect(results).toEqual([false, true]);
  made.updateConnection(true, true);
  expect(results).toEqual([false, true, false]);
});

test('while signaling is off, a tab stays connected to the server if the server relays one of its links', () => {
  const document = { host: 'host', signalingEnabled: false, ended: false };
  const isStopped = (state: 'direct' | 'relayed'): boolean =>
    computeSignalingConditions(document, new Map([['host', { state }]]), { isPresent: () => true }).isStopped;
  expect([isStopped('direct'), isStopped('relayed')]).toEqual([true, false]);
});
