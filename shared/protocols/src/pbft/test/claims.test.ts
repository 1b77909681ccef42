import { describe, expect, it } from 'vitest';
import { extractPbftEquivocationClaim } from '../manifest.js';
import { makeSignedStatement } from './message-builders.js';

const voters = ['a', 'b', 'c', 'd'];
const digest = '0'.repeat(64);
const other = '1'.repeat(64);
const body = { view: 5, sequence: 7, digest };

describe('equivocation detection', () => {
  it('allows a replica one PRE-PREPARE digest per view and sequence number', () => {
    expect(extractPbftEquivocationClaim(makeSignedStatement('b', 'pre-prepare', body), voters)).toEqual({
      slot: 'pre-prepare 5/7',
      what: digest,
    });
  });

  it('treats a PREPARE as evidence that the primary proposed the same digest', () => {
    expect(extractPbftEquivocationClaim(makeSignedStatement('c', 'prepare', body), voters)).toEqual({
      slot: 'prepare 5/7',
      what: digest,
      basis: { signer: 'b', slot: 'pre-prepare 5/7', what: digest },
    });
  });

  it('allows a replica one CHECKPOINT digest per sequence number', () => {
    const checkpoint = makeSignedStatement('a', 'checkpoint', { sequence: 8, digest });
    expect(extractPbftEquivocationClaim(checkpoint, voters)).toEqual({ slot: 'checkpoint 8', what: digest });
  });

  it('compares NEW-VIEW messages by their contents, ignoring the signatures inside them', () => {
    const newView = (prePrepared: string, signature: Uint8Array | null) =>
      extractPbftEquivocationClaim(
        makeSignedStatement('b', 'new-view', {
          view: 5,
          viewChanges: [['a', digest]],
          prePrepares: [
            { ...makeSignedStatement('b', 'pre-prepare', { ...body, digest: prePrepared }), signature },
          ],
        }),
        voters,
      );
    expect(newView(digest, null)?.slot).toBe('new-view 5');
    expect(newView(digest, new Uint8Array(64))).toEqual(newView(digest, null));
    expect(newView(other, null)?.what).not.toBe(newView(digest, null)?.what);
  });
});

describe('signed messages that cannot prove equivocation', () => {
  it.each([
    ['a view change, which may differ after a restart', makeSignedStatement('a', 'view-change', { view: 1 })],
    ['a request', { ...makeSignedStatement('a', 'request', { number: 1 }), instance: 'client' }],
    ['a statement signed by a client', { ...makeSignedStatement('a', 'prepare', body), instance: 'client' }],
    ['a statement from a non-replica', makeSignedStatement('z', 'prepare', body)],
    ['a malformed statement', makeSignedStatement('a', 'prepare', { ...body, view: -1 })],
    [
      'a checkpoint with an invalid digest',
      makeSignedStatement('a', 'checkpoint', { sequence: 8, digest: 'x' }),
    ],
    ['a statement with a null body', makeSignedStatement('a', 'pre-prepare', null)],
  ])('`extractPbftEquivocationClaim` returns null for %s', (_what, statement) => {
    expect(extractPbftEquivocationClaim(statement, voters)).toBeNull();
  });
});
