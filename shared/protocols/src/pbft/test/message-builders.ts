import { clientInstanceName, type NodeId, type Signed, serverInstanceName } from '../../core/index.js';
import { computeBatchDigest, computeViewChangeDigest } from '../digests.js';
import type {
  Batch,
  PbftMessage,
  PrePrepareMessage,
  PreparedCertificate,
  ProposalBody,
  Request,
  SignedPrepare,
  SignedViewChange,
  StableCheckpoint,
} from '../messages.js';
import { computeNewViewContents } from '../new-view.js';
import { initialCheckpoint } from '../state.js';

/**
 * Builds a statement from any signer. `PbftCluster` does not verify signatures, so it counts as validly
 * signed.
 */
export function makeSignedStatement<Body>(signer: NodeId, statement: string, body: Body): Signed<Body> {
  return { signer, instance: serverInstanceName, statement, body, signature: null };
}

export function makeRequest(client: NodeId, number: number, text = `${client}${number}`): Request {
  const operations = [Uint8Array.from(text, (letter) => letter.charCodeAt(0))];
  return {
    signer: client,
    instance: clientInstanceName,
    statement: 'request',
    body: { number, operations },
    signature: null,
  };
}

export function makeProposal(view: number, sequence: number, batch: Batch): ProposalBody {
  return { view, sequence, digest: computeBatchDigest(batch) };
}

export function makePrePrepare(
  primary: NodeId,
  view: number,
  sequence: number,
  batch: Batch,
): PrePrepareMessage {
  return {
    type: 'prePrepare',
    prePrepare: makeSignedStatement(primary, 'pre-prepare', makeProposal(view, sequence, batch)),
    batch,
  };
}

export function makePrepare(backup: NodeId, body: ProposalBody): SignedPrepare {
  return makeSignedStatement(backup, 'prepare', body);
}

/** Builds a prepared certificate with a pre-prepare from `primary` and prepares from `backups`. */
export function makeCertificate(
  primary: NodeId,
  backups: readonly NodeId[],
  body: ProposalBody,
): PreparedCertificate {
  return {
    prePrepare: makeSignedStatement(primary, 'pre-prepare', body),
    prepares: backups.map((backup) => makePrepare(backup, body)),
  };
}

export function makeViewChange(
  signer: NodeId,
  view: number,
  prepared: readonly PreparedCertificate[] = [],
  stable: StableCheckpoint = initialCheckpoint,
): SignedViewChange {
  return makeSignedStatement(signer, 'view-change', { view, stable, prepared });
}

/** Builds a NEW-VIEW from these view changes. Pass `proposals` to replace the correct pre-prepares. */
export function makeNewView(
  primary: string,
  view: number,
  viewChanges: readonly SignedViewChange[],
  proposals = computeNewViewContents(view, viewChanges).proposals,
): PbftMessage {
  return {
    type: 'newView',
    newView: makeSignedStatement(primary, 'new-view', {
      view,
      viewChanges: viewChanges.map((each) => [each.signer, computeViewChangeDigest(each)] as const),
      prePrepares: proposals.map((body) => makeSignedStatement(primary, 'pre-prepare', body)),
    }),
  };
}
