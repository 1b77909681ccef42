import { expect, test } from 'vitest';
import { writeCourse } from '../course/course.js';
import {
  beginning,
  nodeRunIn,
  nodeSearch,
  parseAloneAddress,
  removedFeatureIn,
  shownIn,
} from './alone-address.js';
import { otherMaker, signed } from './made-by.js';

test('parses challenge and playground URLs and drops invalid values', () => {
  const first = { exercise: 'halfTheClass', name: '', moves: [], tries: 1 };
  expect(parseAloneAddress('')).toEqual(first);
  expect(parseAloneAddress('?exercise=constructor&moves=__proto__.0&tries=-3')).toEqual({
    ...first,
    moves: [0],
  });
  expect(parseAloneAddress('?exercise=lostWord&name=%20Zoe%20|&moves=0.3.4.11..2&tries=2')).toEqual({
    ...first,
    exercise: 'lostWord',
    name: 'Zoe',
    moves: [0, 3, 2],
    tries: 2,
  });
  expect(parseAloneAddress(`?exercise=lostWord&moves=${'0.'.repeat(1_000)}`)).toMatchObject({
    moves: { length: 50 },
  });
  expect(parseAloneAddress('?free=12')).toEqual({ tabs: 12 });
  expect(parseAloneAddress('?free=1e9')).toEqual({ tabs: 5 });
});

test('parses the protocol, seed and previous answers in a quiz URL', () => {
  expect(nodeRunIn('?node=paxos&seed=12')).toEqual({ protocol: 'paxos', seed: 12, given: [] });
  const run = { protocol: 'paxos', seed: 3, given: ['no', 'tea', 'yes'] } as const;
  expect(nodeRunIn(signed(nodeSearch(run)))).toEqual(run);
  for (const given of ['no..yes', '<b>', 'no.'.repeat(8).concat('no')])
    expect(nodeRunIn(`?node=raft&given=${given}`)?.given).toEqual([]);
  expect(nodeRunIn('?seed=12')).toBeNull();
  for (const seed of ['', '-1', '1.5', '1e99', 'x'])
    expect(nodeRunIn(`?node=constructor&seed=${seed}`)).toEqual({ protocol: 'raft', seed: 1, given: [] });
});

test('detects a URL that was created by a different version', () => {
  expect(otherMaker(signed('?exercise=lostWord&moves=0'))).toBeNull();
  expect(otherMaker('?exercise=lostWord')).toBeNull();
  expect(otherMaker('?exercise=lostWord&v=0.0.9')).toBe('0.0.9');
});

test('recognises links that were made with a removed feature', () => {
  const course = { deeds: [], nowMs: 900 };
  const letters = writeCourse(course);
  expect(removedFeatureIn('#~~abc')).toBe('savedRun');
  expect(removedFeatureIn(`#stage~${letters}~abc`)).toBe('savedRun');
  expect(removedFeatureIn(`#stage~2:1.5@${letters}`)).toBe('earlierRun');
  expect(shownIn(`#stage~2:1.5@${letters}`)).toEqual({ course, past: null });
  for (const hash of ['', '#stage', `#~${letters}`, `#~1.5@${letters}`, `#~0:1.5@${letters}`])
    expect(removedFeatureIn(hash)).toBeNull();
});

test('distinguishes a truncated action log from a URL without one', () => {
  const course = { deeds: [{ atMs: 5, action: 'start', given: [{ protocol: 'raft' }] }], nowMs: 900 };
  const letters = writeCourse(course);
  expect(shownIn(`#stage~1.5@${letters}`)).toEqual({ course, past: 1.5 });
  for (let length = 1; length < letters.length; length += 1)
    expect(shownIn(`#~${letters.slice(0, length)}`)).toBeNull();
  for (const hash of ['', '#stage']) expect(shownIn(hash)).toBe(beginning);
});
