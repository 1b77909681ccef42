import { chooseSessionId, encodeChatCommand, encodeEnvelope } from '@quorate/protocols/commands';
import { pickRandom, seedRandom } from '@quorate/protocols/core';
import { generateMalformedBytes } from '@quorate/simulator/fuzz';
import { RuntimeHarness } from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { encodeOperation } from '../../store/index.js';

const random = seedRandom(1, 'hostile entries');
const operations = [
  encodeChatCommand('client', 'hello'),
  encodeOperation({ op: 'put', path: '/a/b', value: [1, { x: null }] }),
  encodeOperation({ op: 'cas', path: '/chat', from: null, to: { from: 'n1', said: 1 } }),
  encodeOperation({ op: 'list', path: '/chat' }),
];

/**
 * Log commands from a hostile client: a mix of valid and randomly corrupted ones, some with repeated sequence
 * numbers.
 */
const hostile = Array.from({ length: 3_000 }, (_, at) => {
  const sequence = Math.ceil((at + 1) / 2);
  const envelope = (bytes: Uint8Array): Uint8Array =>
    encodeEnvelope({
      client: 'client',
      session: chooseSessionId(1, 1),
      sequence,
      firstUnanswered: sequence,
      operation: bytes,
    });
  if (at % 4 === 0) return envelope(pickRandom(random, operations));
  return at % 4 === 1
    ? generateMalformedBytes(random, operations.map(envelope))
    : envelope(generateMalformedBytes(random, operations));
});
const entries = [Uint8Array.from('/chat', (letter) => letter.charCodeAt(0)), ...hostile];

describe('malformed log entries from a client', () => {
  it('crash no node and leave all nodes with the same store contents', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const untraced = new RuntimeHarness({ nodes: 1, runtime: { onTrace: null } }).start();
    for (const { nodes } of [harness, untraced]) {
      nodes[0]?.performEffects([
        { type: 'commit', entries: entries.map((command, i) => ({ index: i + 1, epoch: 1, command })) },
      ]);
    }
    const digests = [harness, untraced].map((each) => {
      expect(each.node(1).failures).toEqual([]);
      return each.node(1).server?.digest;
    });
    expect(digests[0]).toBe(digests[1]);
    harness.run(20);
    // Some entries are still valid broadcasts, which shows that parsing reached the end.
    expect(harness.n1.traced('delivery').length).toBeGreaterThan(0);
  });
});
