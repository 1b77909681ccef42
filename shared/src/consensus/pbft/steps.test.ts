import { readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { expect, test } from 'vitest';
import { encodeOperation } from '../../store/index.js';
import type { PbftMessage } from './messages.js';
import { type Flight, TestGroup, transcribe } from './testing/index.js';

/**
 * With `QUORATE_REWRITE=1` the test overwrites the transcript files. Review the diff before committing it.
 */
const rewrites = process.env['QUORATE_REWRITE'] === '1';
const small = { checkpointInterval: 2, window: 4 };
const read: PbftMessage = { type: 'read', number: 1, operation: encodeOperation({ op: 'get', path: '/a' }) };
const without =
  (...ids: readonly string[]) =>
  ({ from, to }: Flight): boolean =>
    !ids.includes(from) && !ids.includes(to);

/** Each scenario runs on a group of four replicas and returns the transcript of one of them. */
const stories: { readonly [name: string]: () => readonly string[] } = {
  'a-backup': () => {
    const group = new TestGroup(4, small);
    const lines = transcribe(group, 'r1');
    group.ask('client', 'r1');
    group.settle();
    group.order(1, 'r0');
    group.pass(200);
    return lines;
  },
  'a-primary': () => {
    const group = new TestGroup(4, { ...small, pipelineMax: 2, requestsPerBatchMax: 2 });
    const lines = transcribe(group, 'r0');
    for (const client of ['a', 'b', 'c', 'd', 'e']) group.ask(client, 'r0');
    group.settle();
    return lines;
  },
  'a-new-primary': () => {
    const group = new TestGroup(4, small);
    const lines = transcribe(group, 'r1');
    // The second batch prepares but the first does not, so the null request replaces the first.
    const isFirst = ({ message }: Flight): boolean =>
      message.type === 'prePrepare' && message.prePrepare.body.sequence === 1;
    for (const client of ['a', 'b']) group.ask(client, 'r0');
    group.settle((flight) => !isFirst(flight) && flight.message.type !== 'commit');
    group.crash('r0');
    group.ask('c', 'r1', 'r2', 'r3');
    group.pass(1_400);
    return lines;
  },
  'a-backup-in-a-new-view': () => {
    const group = new TestGroup(4, small);
    const lines = transcribe(group, 'r2');
    group.ask('a', 'r0');
    group.settle(
      ({ to, message }) => message.type !== 'commit' && !(to === 'r2' && message.type === 'prePrepare'),
    );
    group.crash('r0');
    group.ask('c', 'r1', 'r2', 'r3');
    group.pass(1_400);
    return lines;
  },
  'who-was-away': () => {
    const group = new TestGroup(4, small);
    group.order(3, 'r0', without('r3'));
    const lines = transcribe(group, 'r3');
    group.pass(2_200);
    return lines;
  },
  'who-helps-it': () => {
    const group = new TestGroup(4, small);
    group.order(3, 'r0', without('r3'));
    const lines = transcribe(group, 'r0');
    group.pass(2_200);
    return lines;
  },
  'lost-messages': () => {
    const group = new TestGroup(4, small);
    const lines = transcribe(group, 'r1');
    group.ask('client', 'r0');
    group.settle(({ to }) => to !== 'r3' && to !== 'r2');
    group.pass(700);
    return lines;
  },
  'a-restart': () => {
    const group = new TestGroup(4, small);
    group.order(3, 'r0');
    group.ask('client', 'r0');
    group.settle(({ message }) => message.type !== 'commit');
    group.crash('r2');
    const lines = transcribe(group, 'r2');
    group.restart('r2');
    group.pass(400);
    return lines;
  },
  'tentative-execution': () => {
    const group = new TestGroup(4, { ...small, tentativeExecution: true, readOnlyOptimisation: true });
    const lines = transcribe(group, 'r1');
    group.ask('client', ...group.ids);
    group.settle(({ message }) => message.type !== 'commit');
    group.say('reader', read, 'r1');
    for (const id of ['r1', 'r2', 'r3']) group.fire(id, 'view');
    group.settle();
    return lines;
  },
};

test.each(Object.entries(stories))('scenario %s produces exactly its recorded transcript', (name, story) => {
  const file = new URL(`transcripts/${name}.txt`, import.meta.url);
  const text = `${story().join('\n')}\n`;
  if (rewrites) writeFileSync(file, text);
  expect(text).toBe(readFileSync(file, 'utf8'));
});
