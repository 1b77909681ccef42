import { findProtocol } from '@quorate/runtime/registry';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { ReceivedNodeIdSchema } from './ids.js';

describe('node id validation', () => {
  test.each(['n1', 'a'.repeat(64), 'constructor'])('accepts %s', (id) => {
    expect(v.is(ReceivedNodeIdSchema, id)).toBe(true);
  });

  test.each(['', 'a'.repeat(65), '__proto__', '\ud800', 7])('rejects %s', (id) => {
    expect(v.is(ReceivedNodeIdSchema, id)).toBe(false);
  });

  // A plain object cannot store the key `__proto__`, so duplicates from that origin would be delivered and
  // stored again.
  test('reliable broadcast rejects a message whose origin node id is `__proto__`', () => {
    const message = (origin: string) => ({
      origin,
      originIncarnation: 1,
      sequence: 1,
      payload: Uint8Array.of(1),
    });
    const parse = (origin: string) =>
      findProtocol('reliable')?.parseMessage({ type: 'relay', messages: [message(origin)] }, 'server');
    expect(parse('n1')).toMatchObject({ type: 'relay' });
    expect(() => parse('__proto__')).toThrow('invalid node id');
  });
});
