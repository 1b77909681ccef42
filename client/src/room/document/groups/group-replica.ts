import type { NodeId } from '@quorate/shared/core';
import type { DoneCallback } from '../../tools/done.js';
import type { AppliedChange } from '../apply-change.js';
import type { DocumentChange } from '../changes.js';
import { DocumentReplica, type DocumentReplicaOptions } from '../document-replica.js';
import { isController } from '../permissions.js';
import { getCurrentKey } from '../replaced-keys.js';
import { InvalidDocumentVersionError, type RoomDocumentVersion, type Signer } from '../signed.js';
import {
  combineDocuments,
  compareGroupVersions,
  createGroupVersion,
  decodeGroupVersion,
  type GroupDocumentVersion,
  type GroupKey,
  isSameGroup,
  maxAuthors,
  type SignedGroupDocument,
  signGroupDocument,
  verifyGroupSignature,
} from './group-document.js';
import { inheritProgress, restoreCheckpoint } from './group-generation.js';
import { emptyStoredGroups, type StoredGroupDocument } from './group-report.js';
import { listLostRounds } from './lab.js';

/** Every change sends the whole document, so a padded one would make correct members exceed their quotas. */
const maxGroupDocumentBytes = 64 * 1024;

/** This tab's replica of one group's document. */
export class GroupDocumentReplica extends DocumentReplica<GroupDocumentVersion> {
  readonly key: GroupKey;
  /** The room's current version, which determines who may sign. The owner keeps it up to date. */
  room: RoomDocumentVersion;
  protected override readonly maxBytes = maxGroupDocumentBytes;
  readonly #stored: StoredGroupDocument;
  readonly #dateMs: () => number;
  /** The tabs on whose behalf this tab has made changes, which it may have to reapply. */
  readonly #requesters = new Set<NodeId>();

  /** `stored` comes from this tab's disk or its previous replica. It is ignored if it belongs to another group. */
  constructor(
    options: DocumentReplicaOptions,
    room: RoomDocumentVersion,
    key: GroupKey,
    stored: StoredGroupDocument,
  ) {
    const version = stored.document && decodeOrWarn(stored.document);
    const isOwn = version?.document.assignment === key.assignment && version.document.number === key.number;
    const own = isOwn ? version : undefined;
    super(
      options,
      own?.document.generation === key.generation
        ? version
        : createGroupVersion(
            room.document,
            key,
            own ? inheritProgress(room.document, own) : restoreCheckpoint(room.document, key.number),
          ),
    );
    this.#stored = isOwn ? stored : emptyStoredGroups;
    this.key = key;
    this.#dateMs = options.dateMs;
    this.room = room;
  }

  /** Lists each seat once, so that one student's former keys cannot displace another author. */
  #toAuthors(nodes: readonly NodeId[]): NodeId[] {
    return [...new Set(nodes.map((node) => getCurrentKey(this.room.document, node)))].slice(-maxAuthors);
  }

  /** The newest signed version, which may belong to an earlier generation. */
  get lastSigned(): StoredGroupDocument {
    const document = this.version?.signed;
    return document ? { document } : this.#stored;
  }

  override change(change: DocumentChange, by: NodeId, done: DoneCallback): void {
    if (isController(this.version && this.combine(this.version), by)) this.#requesters.add(by);
    super.change(change, by, done);
  }

  override combine({ document }: GroupDocumentVersion): RoomDocumentVersion {
    return { ...this.room, document: combineDocuments(this.room.document, document) };
  }

  protected override compare = compareGroupVersions;
  protected override verify = verifyGroupSignature;

  protected override findMerge(
    { document: { lab } }: GroupDocumentVersion,
    { document }: GroupDocumentVersion,
  ): DocumentChange | null {
    return lab && listLostRounds(lab, document.lab).length > 0 ? { kind: 'mergeLab', lab } : null;
  }

  protected override decode(_from: NodeId, signed: SignedGroupDocument): GroupDocumentVersion | null {
    if (signed.body.length > this.maxBytes) throw new InvalidDocumentVersionError('it is too large');
    const version = decodeGroupVersion(signed);
    if (!isSameGroup(version.document, this.key) || version.document.host !== this.room.document.host)
      throw new InvalidDocumentVersionError('it belongs to another group');
    const { version: number, progress, lab, lesson } = version.document;
    // A member could otherwise use up the numbers. The clock is a limit that correct tabs never reach, and that rises.
    if (Math.max(number, progress, lab?.revision ?? 0, lesson?.revision ?? 0) > this.#dateMs())
      throw new InvalidDocumentVersionError('its version number is too high');
    // This is no sign of forgery: the sender may know of a change in the seating that this tab has yet to receive.
    return isController(this.combine(version), version.signer) ? version : null;
  }

  protected override sign(
    signer: Signer,
    { document: before, signer: previous }: GroupDocumentVersion,
    { document }: AppliedChange,
    done: (version: GroupDocumentVersion | null) => void,
  ): void {
    const { lab, lesson } = document.group ?? {};
    const hasProgressed = lab !== before.lab || (lesson?.revision ?? 0) > (before.lesson?.revision ?? 0);
    const authors = this.#toAuthors([...before.authors, previous, ...this.#requesters]);
    const progress = before.progress + Number(hasProgressed);
    const header = { ...this.key, authors, progress };
    signGroupDocument(signer, header, document, (signed) => done(signed && decodeOrWarn(signed)));
  }
}

function decodeOrWarn(signed: SignedGroupDocument): GroupDocumentVersion | null {
  try {
    return decodeGroupVersion(signed);
  } catch (error) {
    if (!(error instanceof InvalidDocumentVersionError)) throw error;
    console.warn(`This tab's group document is invalid: ${error.message}`);
    return null;
  }
}
