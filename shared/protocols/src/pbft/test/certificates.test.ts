import { describe, expect, it } from 'vitest';
import {
  findCheckpointProof,
  validateCheckpointProof,
  validatePreparedCertificate,
  validateViewChange,
} from '../certificates.js';
import type { SignedCheckpoint } from '../messages.js';
import { createReplicaGroup } from '../replica-group.js';
import {
  makeCertificate,
  makePrepare,
  makeProposal,
  makeRequest,
  makeSignedStatement,
  makeViewChange,
} from './index.js';

const group = createReplicaGroup(['r0', 'r1', 'r2', 'r3']);
const bounds = { interval: 4, window: 8 };
const body = makeProposal(2, 5, [makeRequest('a', 1)]);
const digest = 'd'.repeat(64);
const other = 'e'.repeat(64);
const checkpointFrom = (signer: string, sequence = 4, what = digest): SignedCheckpoint =>
  makeSignedStatement(signer, 'checkpoint', { sequence, digest: what });

describe('validatePreparedCertificate (section 4.4)', () => {
  it('requires a pre-prepare and enough prepares to form a quorum', () => {
    expect(validatePreparedCertificate(group, makeCertificate('r2', ['r0', 'r1'], body), 3)).toBeNull();
    expect(validatePreparedCertificate(group, makeCertificate('r2', ['r0', 'r1', 'r3'], body), 3)).toBeNull();
    expect(validatePreparedCertificate(group, makeCertificate('r2', ['r0'], body), 3)).toBe(
      'too few prepares',
    );
  });

  it('rejects a certificate whose view is not earlier than the view being entered', () => {
    expect(validatePreparedCertificate(group, makeCertificate('r2', ['r0', 'r1'], body), 2)).toBe(
      'certificate is not from an earlier view',
    );
  });

  it.each([
    ['view', { ...body, view: 1 }],
    ['sequence number', { ...body, sequence: 6 }],
    ['batch', { ...body, digest: other }],
  ])('rejects a certificate with a prepare for a different %s', (_what, else_) => {
    const made = {
      ...makeCertificate('r2', ['r0'], body),
      prepares: [makePrepare('r0', body), makePrepare('r1', else_)],
    };
    expect(validatePreparedCertificate(group, made, 3)).toBe('prepare does not match the pre-prepare');
  });
});

describe('checkpoint proofs (section 4.3)', () => {
  const fault = (sequence: number, what: string, proof: readonly SignedCheckpoint[]): string | null =>
    validateCheckpointProof(group, { sequence, digest: what, proof }, 4, 3);

  it('require matching signed CHECKPOINT messages from the given number of replicas', () => {
    expect(
      fault(
        4,
        digest,
        ['r0', 'r1', 'r2'].map((id) => checkpointFrom(id)),
      ),
    ).toBeNull();
    expect(fault(4, digest, [checkpointFrom('r0'), checkpointFrom('r1')])).toBe('too few checkpoints');
    expect(fault(4, digest, [checkpointFrom('r0'), checkpointFrom('r1'), checkpointFrom('r2', 8)])).toBe(
      'proof is for a different checkpoint',
    );
    expect(
      fault(4, digest, [checkpointFrom('r0'), checkpointFrom('r1'), checkpointFrom('r2', 4, other)]),
    ).toBe('proof is for a different checkpoint');
  });

  it('are valid for the initial checkpoint only if the digest and the list of signatures are empty', () => {
    expect(fault(0, '', [])).toBeNull();
    expect(fault(0, digest, [])).toBe('initial checkpoint must have no digest or proof');
    expect(fault(0, '', [checkpointFrom('r0', 0, '')])).toBe(
      'initial checkpoint must have no digest or proof',
    );
  });

  it('are built only from matching CHECKPOINT messages of distinct replicas', () => {
    const made = [
      checkpointFrom('r0'),
      checkpointFrom('r0'),
      checkpointFrom('r1', 8),
      checkpointFrom('r2', 4, other),
      checkpointFrom('r3'),
    ];
    expect(findCheckpointProof(2, made, 4)).toEqual({
      sequence: 4,
      digest,
      proof: [checkpointFrom('r0'), checkpointFrom('r3')],
    });
    expect(findCheckpointProof(3, made, 4)).toBeNull();
  });
});

describe('validateViewChange (section 4.4)', () => {
  const at = (...sequences: readonly number[]) =>
    sequences.map((sequence) => makeCertificate('r2', ['r0', 'r1'], { ...body, sequence }));
  const stable = { sequence: 4, digest, proof: ['r0', 'r1', 'r2'].map((id) => checkpointFrom(id)) };

  it('requires certificates to be between the watermarks, in order and without duplicates', () => {
    expect(validateViewChange(group, makeViewChange('r1', 3, at(5, 7, 12), stable), bounds)).toBeNull();
    for (const sequences of [[4], [13], [5, 5], [6, 5]])
      expect(validateViewChange(group, makeViewChange('r1', 3, at(...sequences), stable), bounds)).toBe(
        'certificates are out of order or outside the window',
      );
  });

  it('rejects a VIEW-CHANGE signed by a non-replica', () => {
    expect(validateViewChange(group, makeViewChange('x', 3), bounds)).toBe('signer is not a replica');
  });
});
