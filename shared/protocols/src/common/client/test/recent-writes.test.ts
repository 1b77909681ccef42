import { expect, test } from 'vitest';
import { encodeEnvelope } from '../../../commands/index.js';
import type { ClientRequest } from '../messages.js';
import { findRecentResult, maxRecentWrites, type RecentWrite, recordRecentWrites } from '../recent-writes.js';

const result = Uint8Array.of(1);

function createWrite(request: number, session = 1): ClientRequest {
  const envelope = { client: 'ada', session, sequence: request, firstUnanswered: 1, operation: result };
  return { request, mode: 'write', body: encodeEnvelope(envelope) };
}

test('a leader repeats a result only for the same client, session and command', () => {
  const recent: RecentWrite[] = [];
  recordRecentWrites(recent, 'ada', [createWrite(1)]);
  expect(findRecentResult(recent, 'ada', createWrite(1))).toBeNull();
  for (const write of recent) write.result = result;
  expect(findRecentResult(recent, 'ada', createWrite(1))).toBe(result);
  expect(findRecentResult(recent, 'jun', createWrite(1))).toBeNull();
  for (const other of [createWrite(2), createWrite(1, 2), { ...createWrite(1), mode: 'read' as const }])
    expect(findRecentResult(recent, 'ada', other)).toBeNull();
});

test('a leader records only its latest writes', () => {
  const recent: RecentWrite[] = [];
  for (let i = 0; i <= maxRecentWrites; i++) recordRecentWrites(recent, 'ada', [createWrite(i + 1)]);
  expect(recent).toHaveLength(maxRecentWrites);
  expect(recent[0]?.request).toBe(2);
});
