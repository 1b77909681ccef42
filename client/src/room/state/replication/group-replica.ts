import type { NodeId } from '@quorate/protocols/core';
import { QuorateError } from '../../../api/error.js';
import { inheritChanges } from '../changes/change-rules.js';
import { isController } from '../changes/permissions.js';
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
  signGroupDocument,
  verifyGroupSignature,
} from '../document/group-document.js';
import { inheritProgress, restoreCheckpoint } from '../document/group-generation.js';
import { listNewResults, mergeResults } from '../document/lab.js';
import { getCurrentKey } from '../document/replaced-keys.js';
import {
  decodeOrWarn,
  InvalidDocumentVersionError,
  type RoomDocumentVersion,
  type SignedBody,
  type Signer,
} from '../document/signed.js';
import type { NextVersion } from './change-author.js';
import { DocumentReplica, type ReplicaOptions } from './document-replica.js';
import type { StoredGroupDocument } from './group-report.js';
import type { MemberRecords } from './member-records.js';

/** Every change sends the whole document, so a padded one would make correct members exceed their quotas. */
const maxGroupDocumentBytes = 64 * 1024;

/** This tab's replica of one group's document. */
export class GroupDocumentReplica extends DocumentReplica<GroupDocumentVersion> {
  override readonly key: GroupKey;
  /** The room's current version, which determines who may sign. The owner keeps it up to date. */
  room: RoomDocumentVersion;
  /** The members without whom the group was continuing in the last activity that it played before this document. */
  readonly earlierAbsentees: readonly NodeId[];
  /** The stored document from which this replica continues. `lastSigned` takes its place. */
  readonly origin: StoredGroupDocument | undefined;
  readonly #records: MemberRecords;

  /** `history` lists the documents that this tab has had as a member of any group, oldest first. */
  constructor(
    options: ReplicaOptions,
    room: RoomDocumentVersion,
    key: GroupKey,
    history: readonly StoredGroupDocument[],
    records: MemberRecords,
  ) {
    const known = history.flatMap((stored) => {
      const version = decodeOwn(stored.document);
      return version?.document.number === key.number ? { stored, version } : [];
    });
    const own = known.findLast(({ version }) => version.document.assignment === key.assignment);
    const isCurrent = own?.version.document.generation === key.generation;
    const inherit = (): Partial<GroupDocument> =>
      own
        ? inheritProgress(room.document, own.version, inheritChanges)
        : restoreCheckpoint(room.document, key.number);
    super(
      options,
      isCurrent ? own.version : createGroupVersion(room.document, key, inherit()),
      isCurrent ? own.stored.changes : [],
    );
    this.origin = own?.stored;
    this.earlierAbsentees =
      known
        .flatMap(({ version: { document } }) => {
          const absent = document.lab === null ? document.runs.at(-1)?.excluded : document.lab.absent;
          return absent === undefined ? [] : [absent];
        })
        .at(-1) ?? [];
    this.#records = records;
    this.key = key;
    this.room = room;
  }

  /** The newest signed version, which may belong to an earlier generation. */
  get lastSigned(): StoredGroupDocument | undefined {
    const document = this.version?.signed;
    return document ? { document, changes: this.storedChanges } : this.origin;
  }

  override combine({ document }: GroupDocumentVersion): RoomDocumentVersion {
    return { ...this.room, document: combineDocuments(this.room.document, document, this.#records.all) };
  }

  protected override compare = compareGroupVersions;
  protected override verify = verifyGroupSignature;

  protected override decode(_from: NodeId, signed: SignedBody): GroupDocumentVersion | null {
    if (signed.body.length > maxGroupDocumentBytes) throw new InvalidDocumentVersionError('it is too large');
    const version = decodeGroupVersion(signed);
    if (!isSameGroup(version.document, this.key) || version.document.host !== this.room.document.host)
      throw new InvalidDocumentVersionError('it belongs to another group');
    const { version: number, lab, lesson } = version.document;
    const counters = rankFields.map((field) => version.document[field]);
    // A member could otherwise use up the numbers. The clock is a limit that correct tabs never reach, and that rises.
    if (Math.max(number, ...counters, lab?.revision ?? 0, lesson?.revision ?? 0) > this.options.dateMs())
      throw new InvalidDocumentVersionError('its version number is too high');
    // This is no sign of forgery: the sender may know of a change in the seating that this tab has yet to receive.
    return isController(this.combine(version), version.signer) ? version : null;
  }

  protected override sign(
    signer: Signer,
    base: GroupDocumentVersion,
    next: NextVersion,
    done: (version: GroupDocumentVersion | QuorateError | null) => void,
  ): void {
    const before = base.document;
    // Each seat is listed once, so that one student's former keys cannot displace another author.
    const seats = [...before.authors, base.signer, next.by].map((node) =>
      getCurrentKey(this.room.document, node),
    );
    // The latest mention counts, or a signer could push itself out with invented authors.
    const authors = seats.filter((node, i) => seats.lastIndexOf(node) === i).slice(-maxAuthors);
    const reached =
      next.change.kind === 'setLab'
        ? listNewResults(next.change.lab, this.combine(base).document.group?.lab)
        : [];
    const results = mergeResults([...before.results, ...reached]);
    const header = { ...this.key, ...computeRank(before, next), authors, results };
    signGroupDocument(signer, header, next.document, (signed) => {
      if (signed === null || signed.body.length <= maxGroupDocumentBytes)
        return done(signed && decodeOwn(signed));
      done(new QuorateError('too-large', 'The group’s document would be too large.'));
    });
  }
}

/** Returns the `rankFields` of the version that follows `before`. */
function computeRank(before: GroupDocument, { document, change, isWitnessed }: NextVersion): GroupRank {
  const { lab = null, lesson = null } = document.group ?? {};
  const [from, to] = [getPosition(before), getPosition({ lab, lesson })];
  // Leaving a solved round needs no witness to count. A stale tab's lone skip or replay must not count.
  const isEarned = to > from && lab?.solved?.includes(from) === true;
  // Nobody has chosen a run that an arrival has started, and a newcomer cannot know whether its author is outdated.
  const isChosenRun = change.kind === 'start' && !change.run.turnover?.joined.length;
  const isStep = isChosenRun || change.kind === 'setLab' || change.kind === 'setGroupLesson';
  return {
    progress: before.progress + Number(to !== from && (isWitnessed || isEarned)),
    steps: before.steps + Number(isWitnessed && isStep),
    witnessed: before.witnessed + Number(isWitnessed && change.kind !== 'reaffirm'),
    reaffirmed: before.reaffirmed + Number(isWitnessed && change.kind === 'reaffirm'),
  };
}

/** Returns a lab's round, or the furthest scene of a lesson. The end of a lab counts as one more round. */
function getPosition({ lab, lesson }: Pick<GroupDocument, 'lab' | 'lesson'>): number {
  return lab === null ? (lesson?.furthestStep ?? 1) : lab.round + Number(lab.phase === 'finished');
}

function decodeOwn(signed: SignedBody): GroupDocumentVersion | null {
  return decodeOrWarn('This tab’s group document', () => decodeGroupVersion(signed));
}
