import { expect, test } from 'vitest';
import { reconnectAfterMs, SignalingPolicy, signalingConditions } from './signaling-policy.js';

function createPolicy() {
  const clock = { nowMs: 0 };
  const results: boolean[] = [];
  const made = new SignalingPolicy(
    (wanted) => results.push(wanted),
    () => clock.nowMs,
  );
  return { made, clock, results };
}

test('disconnects from the server when the host stops signaling and reconnects when it resumes', () => {
  const { made, results } = createPolicy();
  made.updateConnection(false, true);
  expect(results).toEqual([]);
  made.updateConnection(true, true);
  made.updateConnection(true, true);
  made.updateConnection(false, true);
  expect(results).toEqual([false, true]);
});

test('keeps a newly opened tab connected to the server until it has found the host', () => {
  const { made, clock, results } = createPolicy();
  made.updateConnection(true, false);
  clock.nowMs += 10 * reconnectAfterMs;
  made.updateConnection(true, false);
  expect(results).toEqual([]);
  made.updateConnection(true, true);
  expect(results).toEqual([false]);
});

test('reconnects to the server some time after losing the host and disconnects again once the host is back', () => {
  const { made, clock, results } = createPolicy();
  made.updateConnection(true, true);
  clock.nowMs += reconnectAfterMs - 1;
  made.updateConnection(true, false);
  expect(results).toEqual([false]);
  clock.nowMs += 1;
  made.updateConnection(true, false);
  expect(results).toEqual([false, true]);
  made.updateConnection(true, true);
  expect(results).toEqual([false, true, false]);
});

test('keeps a tab with a relayed link connected while signaling is stopped', () => {
  const document = { host: 'host', signalingEnabled: false, ended: false };
  const isStopped = (state: 'direct' | 'relayed'): boolean =>
    signalingConditions(document, new Map([['host', { state }]]), { isPresent: () => true }).isStopped;
  expect([isStopped('direct'), isStopped('relayed')]).toEqual([true, false]);
});
