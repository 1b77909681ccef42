import { expect, test } from 'vitest';
import { type DiskContents, emptyDisk } from '../../core/index.js';
import { parsePersistedState } from '../recovery.js';

function diskWithMessage(fields: object): DiskContents {
  const message = { origin: 'a', sequence: 1, payload: Uint8Array.of(1), ...fields };
  return { ...emptyDisk, log: [{ index: 1, value: { kind: 'message', message } }] };
}

test('recovery reads a stored broadcast back from the disk', () => {
  expect(parsePersistedState(diskWithMessage({ originIncarnation: 1 }), false).entries).toHaveLength(1);
});

test('recovery rejects a log that was written in the previous disk format', () => {
  expect(() => parsePersistedState(diskWithMessage({ incarnation: 1 }), false)).toThrow('start a new run');
});
