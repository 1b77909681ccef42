import { expect, test } from 'vitest';
import { alonePatienceMs, Introductions, standing } from './introductions.js';

function introductions() {
  const clock = { nowMs: 0 };
  const said: boolean[] = [];
  const made = new Introductions(
    (wanted) => said.push(wanted),
    () => clock.nowMs,
  );
  return { made, clock, said };
}

test('disconnects from the server when the host stops signaling and reconnects when it resumes', () => {
  const { made, said } = introductions();
  made.updateConnection(false, true);
  expect(said).toEqual([]);
  made.updateConnection(true, true);
  made.updateConnection(true, true);
  made.updateConnection(false, true);
  expect(said).toEqual([false, true]);
});

test('keeps a newly opened tab connected to the server until it has found the host', () => {
  const { made, clock, said } = introductions();
  made.updateConnection(true, false);
  clock.nowMs += 10 * alonePatienceMs;
  made.updateConnection(true, false);
  expect(said).toEqual([]);
  made.updateConnection(true, true);
  expect(said).toEqual([false]);
});

test('reconnects to the server some time after losing the host and disconnects again once the host is back', () => {
  const { made, clock, said } = introductions();
  made.updateConnection(true, true);
  clock.nowMs += alonePatienceMs - 1;
  made.updateConnection(true, false);
  expect(said).toEqual([false]);
  clock.nowMs += 1;
  made.updateConnection(true, false);
  expect(said).toEqual([false, true]);
  made.updateConnection(true, true);
  expect(said).toEqual([false, true, false]);
});

test('keeps a tab with a relayed link connected while signaling is stopped', () => {
  const document = { host: 'host', introductions: false, ended: false };
  const isStopped = (state: 'direct' | 'relayed'): boolean =>
    standing(document, new Map([['host', { state }]]), { isHere: () => true }).isStopped;
  expect([isStopped('direct'), isStopped('relayed')]).toEqual([true, false]);
});
