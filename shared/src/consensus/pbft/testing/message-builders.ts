import { clientInstance, type NodeId, type Signed, serverInstance } from '../../../core/index.js';
import { batchDigest, viewChangeDigest } from '../digests.js';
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
 * Builds a statement from any signer. `TestGroup` does not verify signatures, so it counts as validly signed.
 */
export function makeStatement<Body>(signer: NodeId, statement: string, body: Body): Signed<Body> {
  return { signer, instance: serverInstance, statement, body, signature: null };
}

export function makeRequest(client: NodeId, number: number, text = `${client}${number}`): Request {
  const operations = [Uint8Array.from(text, (letter) => letter.charCodeAt(0))];
  return {
    signer: client,
    instance: clientInstance,
    statement: 'request',
    body: { number, operations },
    signature: null,
  };
}

export function makeProposal(view: number, sequence: number, batch: Batch): ProposalBody {
  return { view, sequence, digest: batchDigest(batch) };
}

export function prePrepare(primary: NodeId, view: number, sequence: number, batch: Batch): PrePrepareMessage {
  return {
    type: 'prePrepare',
    prePrepare: makeStatement(primary, 'pre-prepare', makeProposal(view, sequence, batch)),
    batch,
  };
}

export function makePrepare(backup: NodeId, body: ProposalBody): SignedPrepare {
  return makeStatement(backup, 'prepare', body);
}

/** Builds a prepared certificate with a pre-prepare from `primary` and prepares from `backups`. */
export function makeCertificate(
  primary: NodeId,
  backups: readonly NodeId[],
  body: ProposalBody,
): PreparedCertificate {
  return {
    prePrepare: makeStatement(primary, 'pre-prepare', body),
    prepares: backups.map((backup) => makePrepare(backup, body)),
  };
}

export function viewChange(
  signer: NodeId,
  view: number,
  prepared: readonly PreparedCertificate[] = [],
  stable: StableCheckpoint = initialCheckpoint,
): SignedViewChange {
  return makeStatement(signer, 'view-change', { view, stable, prepared });
}

/** Builds a NEW-VIEW from these view changes. Pass `proposals` to replace the correct pre-prepares. */
export function newView(
  primary: string,
  view: number,
  viewChanges: readonly SignedViewChange[],
  proposals = computeNewViewContents(view, viewChanges).proposals,
): PbftMessage {
  return {
    type: 'newView',
    newView: makeStatement(primary, 'new-view', {
      view,
      viewChanges: viewChanges.map((each) => [each.signer, viewChangeDigest(each)] as const),
      prePrepares: proposals.map((body) => makeStatement(primary, 'pre-prepare', body)),
    }),
  };
}
