import { concatBytes } from '@noble/hashes/utils.js';
import type { NodeId } from '@quorate/protocols/core';
import { computeEncodedLength, encodeValue } from '@quorate/protocols/encoding';
import { QuorateError } from '../../../api/error.js';
import { FairTaskQueue, Listeners } from '../../../net/index.js';
import { deriveNodeId } from '../../../node/index.js';
import { type AuthoredRecord, type MemberFacts, MemberRecordSchema } from '../document/member-record.js';
import { createSigningError, decodeOrWarn, parsePart, type SignedBody } from '../document/signed.js';
import type { DoneCallback } from '../done-callback.js';
import type { RoomDocumentReplicaOptions } from './room-replica.js';

/** Prevents a signature on a record from being used as any other statement. */
const tag = new TextEncoder().encode('quorate member record 1\n');
/** Maximum size of a record. The results of every lab and a member's answers take about half of it. */
const maxRecordBytes = 12 * 1024;
const maxQueuedUpdates = 64;

type Held = AuthoredRecord & { readonly signed: SignedBody };
type Options = Pick<RoomDocumentReplicaOptions, 'self' | 'host' | 'signer' | 'verify' | 'dateMs'>;

/** This tab's own `MemberRecord`, and the latest one of each author whom its group reads. */
export class MemberRecords {
  readonly #changed = new Listeners<[signed: SignedBody, isOwn: boolean]>();
  readonly onChange = this.#changed.add;
  readonly #options: Options;
  readonly #held = new Map<NodeId, Held>();
  readonly #updates = new FairTaskQueue(maxQueuedUpdates);
  #authors: readonly NodeId[] = [];

  constructor(options: Options, stored: readonly SignedBody[]) {
    this.#options = options;
    for (const record of stored.flatMap((signed) => this.#decode(signed) ?? []))
      this.#held.set(record.author, record);
  }

  /** The records that the group reads, in the order of their authors. */
  get all(): readonly Held[] {
    return this.#authors.flatMap((author) => this.#held.get(author) ?? []);
  }

  get stored(): SignedBody[] {
    return [...this.#held.values()].map(({ signed }) => signed);
  }

  /** Selects the authors whose records are read, and discards the records of all other tabs. */
  setAuthors(authors: readonly NodeId[]): void {
    this.#authors = authors;
    for (const author of this.#held.keys())
      if (author !== this.#options.self && !authors.includes(author)) this.#held.delete(author);
  }

  /** Verifies and adopts the records that are newer than this tab's copies, and then calls `done`. */
  offer([signed, ...rest]: readonly SignedBody[], done: () => void): void {
    if (signed === undefined) return done();
    const record = this.#decode(signed);
    const isWanted = (): boolean =>
      record !== null &&
      this.#authors.includes(record.author) &&
      record.sequence > (this.#held.get(record.author)?.sequence ?? 0);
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
    const before = this.#held.get(self) ?? { sequence: 0, answers: [], results: [] };
    const facts = edit(before);
    if (facts === before || signer === null) return done(null);
    // The clock only skips numbers. One that was sent, but lost in a crash, is then not used again.
    const sequence = Math.max(before.sequence + 1, Math.floor(dateMs()));
    const record = { host, sequence, answers: [...facts.answers], results: [...facts.results] };
    while (computeEncodedLength(record) > maxRecordBytes)
      (record.answers.length > 1 ? record.answers : record.results).shift();
    const body = encodeValue(record);
    signer.sign(concatBytes(tag, body), (signature) => {
      if (signature === null) return done(createSigningError());
      this.#adopt(
        { ...record, author: self, signed: { body, key: signer.publicKey, signature: signature.slice() } },
        true,
      );
      done(null);
    });
  }

  #adopt(record: Held, isOwn: boolean): void {
    this.#held.set(record.author, record);
    this.#changed.emit(record.signed, isOwn);
  }

  #decode(signed: SignedBody): Held | null {
    if (signed.body.length > maxRecordBytes) return null;
    const record = decodeOrWarn('A member’s record', () =>
      parsePart(MemberRecordSchema, signed.body, 'body'),
    );
    return record?.host === this.#options.host
      ? { ...record, author: deriveNodeId(signed.key), signed }
      : null;
  }
}
