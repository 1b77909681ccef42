import { listSends } from '../common/rules.js';
import type { CallSite } from '../harness/types.js';
import {
  listNested,
  type Message,
  type Order,
  type PbftStep,
  type PrePrepare,
  type VoteType,
} from './formats.js';
import type { PbftText } from './text.js';
import { type ReplicaGroup, Validator } from './validator.js';

/** A message that a replica has received or sent, on its own or inside another. */
export type Entry<Logged = Message> = {
  readonly message: Logged;
  /** The digest of the whole message. */
  readonly id: string;
  /** Why the message is invalid, or null. */
  readonly flaw: string | null;
  /** When the replica first had it. */
  readonly timeMs: number;
  /** True if the replica sent it without having received it. */
  readonly isOwn: boolean;
  /** True if it is the replica's own, or came straight from its signer. A replica may ignore other messages. */
  isDirect: boolean;
  readonly recipients: Set<string>;
};

/** A message that a replica has sent for the first time, with the source line of the call. */
export type Created = CallSite & { readonly entry: Entry };

/** Everything that one replica has received, sent and executed, as seen from outside. */
export class ReplicaLog {
  /** The highest view for which the replica has signed a message. */
  view = 0;
  /** The value of `view` before the latest step. The order of the messages within a step does not matter. */
  previousView = 0;
  lastExecuted = 0;
  /** The total length of the logged messages, as JSON. */
  characters = 0;
  /** The latest message from another replica. */
  lastReceived: Entry | null = null;
  readonly own: Entry[] = [];
  /** The operation of each `submit`, by request id. */
  readonly submitted = new Map<string, string>();
  /** The first execution of each request, by digest. */
  readonly executed = new Map<string, { readonly seq: number; readonly timeMs: number }>();
  private readonly byId = new Map<string, Entry>();
  /** Avoids hashing every copy of a message. */
  private readonly byJson = new Map<string, Entry>();
  /** Entries by type, by type and view, and by type, view and sequence number. */
  private readonly index = new Map<string, Entry[]>();
  private readonly validator: Validator;

  constructor(
    readonly node: string,
    readonly group: ReplicaGroup,
    text: PbftText,
  ) {
    this.validator = new Validator(group, text.flaws);
  }

  /** Records a step. Returns the messages that the replica created in it, with nested ones first. */
  record({ input, actions, timeMs }: PbftStep): Created[] {
    this.previousView = this.view;
    if (input.kind === 'request') this.submitted.set(input.request.id, input.request.operation);
    if (input.kind === 'message' && input.from !== this.node) {
      this.lastReceived = this.add(input.message, timeMs, false);
      this.lastReceived.isDirect ||= input.from === input.message.signer;
    }
    const created = listSends(actions).flatMap(({ to, message, line, callerLine }) => {
      const count = this.own.length;
      this.add(message, timeMs, true).recipients.add(to);
      return this.own.slice(count).map((entry) => ({ entry, line, callerLine }));
    });
    for (const { output } of actions.filter((action) => action.kind === 'output')) {
      this.lastExecuted = output.seq;
      const digest = this.findMostCommitted(output.seq)?.digest;
      if (digest !== undefined && !this.executed.has(digest))
        this.executed.set(digest, { seq: output.seq, timeMs });
    }
    return created;
  }

  /** Returns the valid and invalid messages of a type, oldest first. `scope` is a view and a sequence number. */
  listAll<Type extends Message['type']>(type: Type, ...scope: number[]): readonly Entry<Message<Type>>[] {
    return (this.index.get([type, ...scope].join()) ?? []) as Entry<Message<Type>>[];
  }

  listValid<Type extends Message['type']>(type: Type, ...scope: number[]): Entry<Message<Type>>[] {
    return this.listAll(type, ...scope).filter(({ flaw }) => flaw === null);
  }

  listDirect<Type extends Message['type']>(type: Type, ...scope: number[]): Entry<Message<Type>>[] {
    return this.listValid(type, ...scope).filter(({ isDirect }) => isDirect);
  }

  listOwn<Type extends Message['type']>(type: Type, ...scope: number[]): Entry<Message<Type>>[] {
    return this.listAll(type, ...scope).filter(({ isOwn }) => isOwn);
  }

  listOwnMessages<Type extends Message['type']>(type: Type, ...scope: number[]): Message<Type>[] {
    return this.listOwn(type, ...scope).map(({ message }) => message);
  }

  /** The view that the replica must be in. It may have entered that view without sending anything. */
  get expectedView(): number {
    return Math.max(this.view, ...this.listDirect('NewView').map(({ message }) => message.view));
  }

  mayEnter(view: number): boolean {
    return view === 0 || this.listValid('NewView', view).length > 0;
  }

  /** Counts the votes for an order. The replica's own counts as soon as it may be sent. */
  countVotes(type: VoteType, order: Order): number {
    const { node, group } = this;
    const { view, seq, digest } = order;
    const votes = this.listValid(type, view, seq).map(({ message }) => message);
    const mayVote =
      !votes.some(({ signer }) => signer === node) &&
      view >= this.previousView &&
      this.mayEnter(view) &&
      (type === 'Prepare'
        ? group.primaryOf(view) !== node
        : this.countVotes('Prepare', order) >= group.quorum - 1);
    return votes.filter((vote) => vote.digest === digest).length + Number(mayVote);
  }

  /** Returns the valid pre-prepares for a sequence number, from all views. */
  listProposals(seq: number): PrePrepare[] {
    return this.listValid('PrePrepare')
      .map(({ message }) => message)
      .filter((message) => message.seq === seq);
  }

  findMostCommitted(seq: number): PrePrepare | undefined {
    return this.listProposals(seq)
      .sort((a, b) => this.countVotes('Commit', a) - this.countVotes('Commit', b))
      .at(-1);
  }

  private add(message: Message, timeMs: number, isOwn: boolean): Entry {
    const json = JSON.stringify(message);
    const known = this.byJson.get(json);
    if (known !== undefined) return known;
    for (const nested of listNested(message)) this.add(nested, timeMs, isOwn);
    const id = this.group.signatures.digest(message);
    const entry =
      this.byId.get(id) ??
      this.insert({
        message,
        id,
        timeMs,
        isOwn,
        isDirect: isOwn,
        flaw: this.validator.findFlaw(message),
        recipients: new Set(),
      });
    this.byJson.set(json, entry);
    this.characters += json.length;
    return entry;
  }

  private insert(entry: Entry): Entry {
    const { message, id, isOwn } = entry;
    const scope = listScope(message);
    this.byId.set(id, entry);
    for (let length = 0; length <= scope.length; length++) {
      const key = [message.type, ...scope.slice(0, length)].join();
      const entries = this.index.get(key) ?? [];
      entries.push(entry);
      this.index.set(key, entries);
    }
    if (isOwn) this.own.push(entry);
    if (isOwn && 'view' in message) this.view = Math.max(this.view, message.view);
    return entry;
  }
}

/** Returns a message's view and sequence number, as far as it has them. */
export function listScope(message: Message): number[] {
  if ('seq' in message) return [message.view, message.seq];
  return 'view' in message ? [message.view] : [];
}
