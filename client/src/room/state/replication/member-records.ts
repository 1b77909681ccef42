import { concatBytes } from '@noble/hashes/utils.js';
import type { NodeId } from '@quorate/protocols/core';
import { computeEncodedLength, encodeValue } from '@quorate/protocols/encoding';
import { QuorateError } from '../../../api/error.js';
import { FairTaskQueue, Listeners } from '../../../net/index.js';
import { deriveNodeId } from '../../../node/index.js';
import { type AuthoredRecord, type MemberFacts, MemberRecordSchema } from '../document/member-record.js';
import { createSigningError, decodeOrWarn, parsePart, type SignedBody } from '../document/signed.js';
import type { DoneCallback } from '../done-callback.js';
import type { ReplicaOptions } from './document-replica.js';

/** Prevents a signature on a record from being used as any other statement. */
const tag = new TextEncoder().encode('quorate member record 1\n');
/** Maximum size of a record. Beyond it, the oldest facts are dropped. All labs and their answers take about 5 KiB. */
const maxRecordBytes = 12 * 1024;
const maxQueuedUpdates = 64;

type SignedRecord = AuthoredRecord & { readonly signed: SignedBody };

/** This tab's own `MemberRecord`, and the latest one of each author whom its group reads. */
export class MemberRecords {
  readonly #changed = new Listeners<[signed: SignedBody, isOwn: boolean]>();
  readonly onChange = this.#changed.add;
  readonly #options: ReplicaOptions;
  readonly #byAuthor = new Map<NodeId, SignedRecord>();
  readonly #updates = new FairTaskQueue(maxQueuedUpdates);
  #authors: readonly NodeId[] = [];

  constructor(options: ReplicaOptions, stored: readonly SignedBody[]) {
    this.#options = options;
    for (const record of stored.flatMap((signed) => this.#decode(signed) ?? []))
      this.#byAuthor.set(record.author, record);
  }

  /** The records that the group reads, in the order of their authors. */
  get all(): readonly SignedRecord[] {
    return this.#authors.flatMap((author) => this.#byAuthor.get(author) ?? []);
  }

  get stored(): SignedBody[] {
    return [...this.#byAuthor.values()].map(({ signed }) => signed);
  }

  /** Selects the authors whose records are read, and discards the records of all other tabs. */
  setAuthors(authors: readonly NodeId[]): void {
    this.#authors = authors;
    for (const author of this.#byAuthor.keys())
      if (author !== this.#options.self && !authors.includes(author)) this.#byAuthor.delete(author);
  }

  /** Verifies and adopts the records that are newer than this tab's copies, and then calls `done`. */
  offer([signed, ...rest]: readonly SignedBody[], done: () => void): void {
    if (signed === undefined) return done();
    const record = this.#decode(signed);
    const isWanted = (): boolean =>
      record !== null &&
      this.#authors.includes(record.author) &&
      isNewer(record, this.#byAuthor.get(record.author));
    if (record === null || !isWanted()) return this.offer(rest, done);
    this.#options.verify(signed.key, concatBytes(tag, signed.body), signed.signature, (isValid) => {
      if (isValid && isWanted()) this.#adopt(record, false);
      this.offer(rest, done);
    });
  }

  /** Signs a new version of this tab's record, unless `edit` returns its argument. */
  update(edit: (facts: MemberFacts) => MemberFacts, done: DoneCallback): void {
    const isQueued = this.#updates.add((ended) =>
      this.#sign(edit, (error) => {
        done(error);
        ended();
      }),
    );
    if (!isQueued) done(new QuorateError('busy', 'Too many answers are queued. Try again.'));
  }

  #sign(edit: (facts: MemberFacts) => MemberFacts, done: DoneCallback): void {
    const { self, host, signer, dateMs } = this.#options;
    const before = this.#byAuthor.get(self) ?? { sequence: 0, answers: [], solved: [], experiments: [] };
    const facts = edit(before);
    if (facts === before || signer === null) return done(null);
    // Starting from the clock avoids reusing a number that was sent just before a crash, and never stored.
    const sequence = Math.max(before.sequence + 1, Math.floor(dateMs()));
    const { answers, solved, experiments } = facts;
    const record = {
      host,
      sequence,
      answers: [...answers],
      solved: [...solved],
      experiments: [...experiments],
    };
    while (computeEncodedLength(record) > maxRecordBytes)
      (record.solved.length > 1
        ? record.solved
        : record.answers.length > 0
          ? record.answers
          : record.experiments
      ).shift();
    const body = encodeValue(record);
    signer.sign(concatBytes(tag, body), (signature) => {
      const own = signature && this.#decode({ body, key: signer.publicKey, signature: signature.slice() });
      if (own === null) return done(createSigningError());
      this.#adopt(own, true);
      done(null);
    });
  }

  #adopt(record: SignedRecord, isOwn: boolean): void {
    this.#byAuthor.set(record.author, record);
    this.#changed.emit(record.signed, isOwn);
  }

  #decode(signed: SignedBody): SignedRecord | null {
    if (signed.body.length > maxRecordBytes) return null;
    const record = decodeOrWarn('A member’s record', () =>
      parsePart(MemberRecordSchema, signed.body, 'body'),
    );
    return record?.host === this.#options.host
      ? { ...record, author: deriveNodeId(signed.key), signed }
      : null;
  }
}

/** The signature breaks a tie, so that tabs agree even if an author has used a sequence number twice. */
function isNewer(a: SignedRecord, b: SignedRecord | undefined): boolean {
  if (b === undefined) return true;
  return a.sequence === b.sequence
    ? a.signed.signature.join() > b.signed.signature.join()
    : a.sequence > b.sequence;
}
