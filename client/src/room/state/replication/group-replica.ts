import type { NodeId } from '@quorate/protocols/core';
import { inheritChanges } from '../changes/change-rules.js';
import type { DocumentChange } from '../changes/changes.js';
import { isController } from '../changes/permissions.js';
import { countChangesBySigner } from '../document/document.js';
import {
  combineDocuments,
  compareGroupVersions,
  createGroupVersion,
  decodeGroupVersion,
  type GroupDocument,
  type GroupDocumentVersion,
  type GroupKey,
  type GroupRank,
  isSameGroup,
  maxAuthors,
  rankFields,
  type SignedGroupDocument,
  signGroupDocument,
  verifyGroupSignature,
} from '../document/group-document.js';
import { inheritProgress, inheritResults, restoreCheckpoint } from '../document/group-generation.js';
import { listMissingAnswers } from '../document/group-work.js';
import { listLostRounds } from '../document/lab.js';
import { getCurrentKey } from '../document/replaced-keys.js';
import { InvalidDocumentVersionError, type RoomDocumentVersion, type Signer } from '../document/signed.js';
import type { DoneCallback } from '../done-callback.js';
import {
  type ChangeOptions,
  DocumentReplica,
  type DocumentReplicaOptions,
  type NextVersion,
} from './document-replica.js';
import { noGroupDocument, type StoredGroupDocument } from './group-report.js';

/** Every change sends the whole document, so a padded one would make correct members exceed their quotas. */
const maxGroupDocumentBytes = 64 * 1024;

/** This tab's replica of one group's document. */
export class GroupDocumentReplica extends DocumentReplica<GroupDocumentVersion> {
  override readonly key: GroupKey;
  /** The room's current version, which determines who may sign. The owner keeps it up to date. */
  room: RoomDocumentVersion;
  /** The members without whom the group was continuing in the last activity that it played before this document. */
  readonly earlierAbsentees: readonly NodeId[];
  protected override readonly maxBytes = maxGroupDocumentBytes;
  readonly #stored: StoredGroupDocument;
  readonly #self: NodeId;
  readonly #lab: string | null;
  readonly #dateMs: () => number;
  /** The tabs on whose behalf this tab has made changes, which it may have to reapply. */
  readonly #requesters = new Set<NodeId>();

  /** `history` lists the documents that this tab has had as a member of any group, oldest first. */
  constructor(
    options: DocumentReplicaOptions,
    room: RoomDocumentVersion,
    key: GroupKey,
    history: readonly StoredGroupDocument[],
  ) {
    const activity = room.document.groupWork?.assignment?.activity;
    const lab = activity?.kind === 'lab' ? activity.id : null;
    const known = history.flatMap((stored) => {
      const version = stored.document && decodeOrWarn(stored.document);
      return version?.document.number === key.number ? { stored, version } : [];
    });
    const own = known.findLast(({ version }) => version.document.assignment === key.assignment);
    const sameLab = known.findLast(({ stored }) => lab !== null && stored.lab === lab);
    const isCurrent = own?.version.document.generation === key.generation;
    const inherit = (): Partial<GroupDocument> =>
      own
        ? inheritProgress(room.document, own.version, inheritChanges)
        : {
            ...(sameLab && key.generation === 0 && inheritResults(room.document, sameLab.version)),
            ...restoreCheckpoint(room.document, key.number),
          };
    super(
      options,
      isCurrent ? own.version : createGroupVersion(room.document, key, inherit()),
      isCurrent ? own.stored.changes : [],
    );
    this.#stored = own?.stored ?? noGroupDocument;
    this.earlierAbsentees =
      known
        .flatMap(({ version: { document } }) => {
          const absent = document.lab === null ? document.runs.at(-1)?.excluded : document.lab.absent;
          return absent === undefined ? [] : [absent];
        })
        .at(-1) ?? [];
    this.#self = options.self;
    this.#lab = lab;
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
    return document ? { document, lab: this.#lab, changes: this.storedChanges } : this.#stored;
  }

  /** Returns whether `lastSigned` takes the place of a stored document. */
  supersedes(stored: StoredGroupDocument): boolean {
    return stored === this.#stored;
  }

  override change(change: DocumentChange, by: NodeId, done: DoneCallback, options?: ChangeOptions): void {
    if (isController(this.version && this.combine(this.version), by)) this.#requesters.add(by);
    super.change(change, by, done, options);
  }

  override combine({ document }: GroupDocumentVersion): RoomDocumentVersion {
    return { ...this.room, document: combineDocuments(this.room.document, document) };
  }

  protected override compare = compareGroupVersions;
  protected override verify = verifyGroupSignature;

  protected override findMerge(
    { document: replaced }: GroupDocumentVersion,
    version: GroupDocumentVersion,
  ): DocumentChange | null {
    const { group } = this.combine(version).document;
    if (group === undefined) return null;
    // An answer that the winning version has seen was discarded on purpose. This tab reapplies its own answers.
    const isUnseen = (node: NodeId): boolean =>
      node !== this.#self &&
      countChangesBySigner(replaced, node) > countChangesBySigner(version.document, node);
    const answers = listMissingAnswers(replaced.answers, group).filter(({ node }) => isUnseen(node));
    const lab = replaced.lab && listLostRounds(replaced.lab, group.lab).length > 0 ? replaced.lab : null;
    return lab === null && answers.length === 0 ? null : { kind: 'restoreResults', lab, answers };
  }

  protected override decode(_from: NodeId, signed: SignedGroupDocument): GroupDocumentVersion | null {
    if (signed.body.length > this.maxBytes) throw new InvalidDocumentVersionError('it is too large');
    const version = decodeGroupVersion(signed);
    if (!isSameGroup(version.document, this.key) || version.document.host !== this.room.document.host)
      throw new InvalidDocumentVersionError('it belongs to another group');
    const { version: number, lab, lesson } = version.document;
    const counters = rankFields.map((field) => version.document[field]);
    // A member could otherwise use up the numbers. The clock is a limit that correct tabs never reach, and that rises.
    if (Math.max(number, ...counters, lab?.revision ?? 0, lesson?.revision ?? 0) > this.#dateMs())
      throw new InvalidDocumentVersionError('its version number is too high');
    // This is no sign of forgery: the sender may know of a change in the seating that this tab has yet to receive.
    return isController(this.combine(version), version.signer) ? version : null;
  }

  protected override sign(
    signer: Signer,
    { document: before, signer: previous }: GroupDocumentVersion,
    next: NextVersion,
    done: (version: GroupDocumentVersion | null) => void,
  ): void {
    const authors = this.#toAuthors([...before.authors, previous, ...this.#requesters]);
    const header = { ...this.key, ...computeRank(before, next), authors };
    signGroupDocument(signer, header, next.document, (signed) => done(signed && decodeOrWarn(signed)));
  }
}

function computeRank(before: GroupDocument, { document, change, isWitnessed }: NextVersion): GroupRank {
  const { lab = null, lesson = null } = document.group ?? {};
  const isStep =
    lab !== before.lab ||
    (lesson?.revision ?? 0) > (before.lesson?.revision ?? 0) ||
    document.runs.at(-1)?.id !== before.runs.at(-1)?.id;
  const [from, to] = [getPosition(before), getPosition({ lab, lesson })];
  const isEarned = to > from && before.lab?.solved?.includes(from) === true;
  // Nobody has chosen a run that an arrival has started, and a newcomer cannot know whether its author is outdated.
  const isChosen = change.kind !== 'start' || !change.run.turnover?.joined.length;
  return {
    progress: before.progress + Number(to !== from && (isWitnessed || isEarned)),
    witnessedSteps: before.witnessedSteps + Number(isWitnessed && isStep && isChosen),
    witnessed: before.witnessed + Number(isWitnessed && change.kind !== 'reaffirm'),
    reaffirmed: before.reaffirmed + Number(isWitnessed && change.kind === 'reaffirm'),
    steps: before.steps + Number(isStep),
  };
}

/** Returns a lab's round, or the furthest scene of a lesson. The end of a lab counts as one more round. */
function getPosition({ lab, lesson }: Pick<GroupDocument, 'lab' | 'lesson'>): number {
  return lab === null ? (lesson?.furthestStep ?? 1) : lab.round + Number(lab.phase === 'finished');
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
