import { expect, test } from 'vitest';
import { type DiskContents, emptyDisk } from '../../core/index.js';
import { readDisk } from './recovery.js';

function diskWithMessage(fields: object): DiskContents {
  const message = { origin: 'a', sequence: 1, payload: Uint8Array.of(1), ...fields };
  return { ...emptyDisk, log: [{ index: 1, value: { kind: 'message', message } }] };
}

test('reads a stored message', () => {
  expect(readDisk(diskWithMessage({ originIncarnation: 1 }), false).entries).toHaveLength(1);
});

test('rejects a log in the previous format and says to start a new run', () => {
  expect(() => readDisk(diskWithMessage({ incarnation: 1 }), false)).toThrow('start a new run');
});
