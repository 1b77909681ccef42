import { readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { isolating } from '@quorate/runtime/testing';
import { expect, test } from 'vitest';
import { type InFlightPbftMessage, PbftCluster, recordTranscript } from './index.js';

/**
 * True if `QUORATE_REWRITE=1` is set, which makes the test overwrite the expected transcript files. Review
 * the diff before committing it.
 */
const rewrites = process.env['QUORATE_REWRITE'] === '1';
const small = { checkpointInterval: 2, window: 4 };

/** Each case runs on a group of four replicas and returns the transcript of one of them. */
const cases: { readonly [name: string]: () => readonly string[] } = {
  'a-backup': () => {
    const group = new PbftCluster(4, small);
    const lines = recordTranscript(group, 'r1');
    group.sendRequest('client', 'r1');
    group.settle();
    group.orderRequests(1, 'r0');
    group.advanceTime(200);
    return lines;
  },
  'a-primary': () => {
    const group = new PbftCluster(4, { ...small, pipelineMax: 2, requestsPerBatchMax: 2 });
    const lines = recordTranscript(group, 'r0');
    for (const client of ['a', 'b', 'c', 'd', 'e']) group.sendRequest(client, 'r0');
    group.settle();
    return lines;
  },
  'a-new-primary': () => {
    const group = new PbftCluster(4, small);
    const lines = recordTranscript(group, 'r1');
    // The second batch prepares but the first does not, so the null request replaces the first.
    const isFirst = ({ message }: InFlightPbftMessage): boolean =>
      message.type === 'prePrepare' && message.prePrepare.body.sequence === 1;
    for (const client of ['a', 'b']) group.sendRequest(client, 'r0');
    group.settle((flight) => !isFirst(flight) && flight.message.type !== 'commit');
    group.crash('r0');
    group.sendRequest('c', 'r1', 'r2', 'r3');
    group.advanceTime(1_400);
    return lines;
  },
  'a-backup-in-a-new-view': () => {
    const group = new PbftCluster(4, small);
    const lines = recordTranscript(group, 'r2');
    group.sendRequest('a', 'r0');
    group.settle(
      ({ to, message }) => message.type !== 'commit' && !(to === 'r2' && message.type === 'prePrepare'),
    );
    group.crash('r0');
    group.sendRequest('c', 'r1', 'r2', 'r3');
    group.advanceTime(1_400);
    return lines;
  },
  'lagging-replica': () => {
    const group = new PbftCluster(4, small);
    group.orderRequests(3, 'r0', isolating('r3'));
    const lines = recordTranscript(group, 'r3');
    group.advanceTime(2_200);
    return lines;
  },
  'helping-a-lagging-replica': () => {
    const group = new PbftCluster(4, small);
    group.orderRequests(3, 'r0', isolating('r3'));
    const lines = recordTranscript(group, 'r0');
    group.advanceTime(2_200);
    return lines;
  },
  'lost-messages': () => {
    const group = new PbftCluster(4, small);
    const lines = recordTranscript(group, 'r1');
    group.sendRequest('client', 'r0');
    group.settle(({ to }) => to !== 'r3' && to !== 'r2');
    group.advanceTime(700);
    return lines;
  },
  'a-restart': () => {
    const group = new PbftCluster(4, small);
    group.orderRequests(3, 'r0');
    group.sendRequest('client', 'r0');
    group.settle(({ message }) => message.type !== 'commit');
    group.crash('r2');
    const lines = recordTranscript(group, 'r2');
    group.restart('r2');
    group.advanceTime(400);
    return lines;
  },
};

test.each(Object.entries(cases))('%s produces exactly its recorded transcript', (name, runCase) => {
  const file = new URL(`transcripts/${name}.txt`, import.meta.url);
  const text = `${runCase().join('\n')}\n`;
  if (rewrites) writeFileSync(file, text);
  expect(text).toBe(readFileSync(file, 'utf8'));
});
