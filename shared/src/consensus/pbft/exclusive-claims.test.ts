import { describe, expect, it } from 'vitest';
import { exclusiveClaimOf } from './exclusive-claims.js';
import { makeStatement } from './testing/message-builders.js';

const voters = ['a', 'b', 'c', 'd'];
const digest = '0'.repeat(64);
const other = '1'.repeat(64);
const body = { view: 5, sequence: 7, digest };

describe('exclusive claims for equivocation detection', () => {
  it('maps a PRE-PREPARE to one digest per view and sequence number', () => {
    expect(exclusiveClaimOf(makeStatement('b', 'pre-prepare', body), voters)).toEqual({
      slot: 'pre-prepare 5/7',
      what: digest,
    });
  });

  it('maps a PREPARE to one digest per view and sequence number, implying the primary’s PRE-PREPARE', () => {
    expect(exclusiveClaimOf(makeStatement('c', 'prepare', body), voters)).toEqual({
      slot: 'prepare 5/7',
      what: digest,
      basis: { signer: 'b', slot: 'pre-prepare 5/7', what: digest },
    });
  });

  it('maps a CHECKPOINT to one digest per sequence number', () => {
    const checkpoint = makeStatement('a', 'checkpoint', { sequence: 8, digest });
    expect(exclusiveClaimOf(checkpoint, voters)).toEqual({ slot: 'checkpoint 8', what: digest });
  });

  it('identifies a NEW-VIEW by its contents and ignores the signatures inside it', () => {
    const newView = (prePrepared: string, signature: Uint8Array | null) =>
      exclusiveClaimOf(
        makeStatement('b', 'new-view', {
          view: 5,
          viewChanges: [['a', digest]],
          prePrepares: [
            { ...makeStatement('b', 'pre-prepare', { ...body, digest: prePrepared }), signature },
          ],
        }),
        voters,
      );
    expect(newView(digest, null)?.slot).toBe('new-view 5');
    expect(newView(digest, new Uint8Array(64))).toEqual(newView(digest, null));
    expect(newView(other, null)?.what).not.toBe(newView(digest, null)?.what);
  });
});

describe('statements without an exclusive claim', () => {
  it.each([
    ['a view change, which may differ after a restart', makeStatement('a', 'view-change', { view: 1 })],
    ['a request', { ...makeStatement('a', 'request', { number: 1 }), instance: 'client' }],
    ['a statement signed by a client', { ...makeStatement('a', 'prepare', body), instance: 'client' }],
    ['a statement from a non-replica', makeStatement('z', 'prepare', body)],
    ['a malformed statement', makeStatement('a', 'prepare', { ...body, view: -1 })],
    ['a checkpoint with an invalid digest', makeStatement('a', 'checkpoint', { sequence: 8, digest: 'x' })],
    ['a statement with a null body', makeStatement('a', 'pre-prepare', null)],
  ])('returns null for %s', (_what, statement) => {
    expect(exclusiveClaimOf(statement, voters)).toBeNull();
  });
});
