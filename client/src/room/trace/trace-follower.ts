import { Coalesced, type NodeId } from '@quorate/shared/core';
import { PeerBudgets, type Scheduler } from '../../mesh/index.js';
import { beginning, type Cursor, isAfter, type KeptTraces } from './kept-traces.js';
import {
  answersMax,
  encodeFollow,
  encodeNews,
  type Places,
  readTraceMessage,
  type ToldChunk,
} from './trace-messages.js';

/** A question is asked again after this time: it may have been lost, and whoever was asked forgets it at last. Real ms. */
const askAgainMs = 5_000;
const forgetAfterMs = 15_000;
/** A page that has just come is to know its own past before anybody asks for it. Real ms. */
const firstRestMs = 100;
/** A bound on the answers to one neighbour: ten megabytes a second. */
const answerLimits = { messagesMax: 400, messagesPerSecond: 200 } as const;

export type TraceFollowerContext = {
  readonly self: NodeId;
  readonly traces: KeptTraces;
  readonly scheduler: Pick<Scheduler, 'now' | 'after'>;
  readonly send: (to: NodeId, frame: Uint8Array) => boolean;
  /** The nodes that this page follows for itself. */
  readonly followed: () => ReadonlySet<NodeId>;
  /** The neighbour to ask for a node's trace; null where nobody can be asked. */
  readonly wayTo: (node: NodeId) => NodeId | null;
  /** Whether it is a tab of this room, and was not removed. */
  readonly isKnown: (node: NodeId) => boolean;
  /** How long this page waits after an answer before it asks on. Real ms. */
  readonly restMs: () => number;
  /** Chunks have come, and were kept. */
  readonly onChunks: (chunks: readonly ToldChunk[]) => void;
  readonly onBad: (peer: NodeId, why: string) => void;
};

/** A neighbour's question, and how many answers it may still have. */
type Question = { after: Places; readonly restMs: number; readonly askedMs: number; left: number };
/** This tab's question to a neighbour, and how many answers may come before it asks on. */
type Asked = { readonly nodes: ReadonlySet<NodeId>; readonly askedMs: number; left: number };

/**
 * Brings the traces of other nodes to this tab, and to its neighbours. It asks for what comes after a place, and is answered whenever there is
 * something, some times, before it asks on: so nothing is sent that nobody waits for, nothing is missing, and who is slow is told more at a time. A neighbour that
 * asks for a node to which it has no link is answered by asking on: each trace takes every way once.
 */
export class TraceFollower {
  readonly #context: TraceFollowerContext;
  readonly #asked = new Map<NodeId, Asked>();
  readonly #questions = new Map<NodeId, Question>();
  readonly #budget = new PeerBudgets(answerLimits);
  /** Others have the past of a node whose page was loaded anew: it asks for that, so that whoever comes late finds all in one place. */
  #hasOwnPast = false;
  #pastUpTo: Cursor = beginning;
  /** The first life of this node on this page; null until it has told something. */
  #ownLife: number | null = null;
  #hasAsked = false;
  readonly #asking: Coalesced;

  constructor(context: TraceFollowerContext) {
    this.#context = context;
    this.#asking = new Coalesced(
      () => this.#askAll(),
      () => this.#restMs(),
      context.scheduler,
    );
  }

  /** Looks whom to ask for what: to be called when links or wishes are others, and now and then. */
  follow(): void {
    this.#asking.ask();
  }

  /** As `follow`, without a rest: somebody waits in front of the screen. */
  followNow(): void {
    this.#askAll();
  }

  /** The shortest rest between two questions for this trace, of those who ask for it; null where nobody does. */
  restMsFor(node: NodeId): number | null {
    const rests = [...this.#questions.values()]
      .filter(({ after }) => after.has(node))
      .map(({ restMs }) => restMs);
    return rests.length === 0 ? null : Math.min(...rests);
  }

  /** This node has told something. */
  ownNews(): void {
    const { self, traces } = this.#context;
    this.#ownLife ??= traces.newest(self)[0];
    this.#tellNews(self);
  }

  #tellNews(node: NodeId): void {
    for (const [peer, { after }] of this.#questions) if (after.has(node)) this.#answer(peer);
  }

  /** Whoever passes traces on asks as often as those who wait for them. */
  #restMs(): number {
    const { restMs, self } = this.#context;
    const others = [...this.#questions.values()].filter(({ after }) =>
      [...after.keys()].some((node) => node !== self),
    );
    const first = this.#hasAsked ? [] : [firstRestMs];
    return Math.min(restMs(), ...first, ...others.map((question) => question.restMs));
  }

  linkLost(peer: NodeId): void {
    this.#asked.delete(peer);
    this.#questions.delete(peer);
  }

  receive(from: NodeId, frame: Uint8Array): void {
    const { isKnown, onBad, scheduler } = this.#context;
    if (!isKnown(from)) return;
    const message = readTraceMessage(frame);
    if (message instanceof Error) return onBad(from, message.message);
    if (message.type === 'chunks') return this.#takeChunks(from, message.chunks);
    const told = this.#questions.get(from)?.after;
    const after = new Map(
      [...message.after]
        .filter(([node]) => isKnown(node))
        .map(([node, cursor]) => [node, earlier(cursor, told?.get(node) ?? cursor)]),
    );
    const { restMs } = message;
    this.#questions.set(from, { after, restMs, askedMs: scheduler.now(), left: answersFor(restMs) });
    this.#answer(from);
    if ([...after.keys()].some((node) => node !== this.#context.self)) this.follow();
  }

  #answer(peer: NodeId): void {
    const { traces, scheduler, send } = this.#context;
    const question = this.#questions.get(peer);
    if (question !== undefined && scheduler.now() - question.askedMs > forgetAfterMs) return;
    while (question !== undefined && question.left > 0) {
      const news = encodeNews(traces, question.after);
      // News that finds no room is told with the next.
      if (news === null || !this.#budget.spend(peer, scheduler.now()) || !send(peer, news.frame)) return;
      question.left -= 1;
      question.after = news.upTo;
    }
  }

  #takeChunks(from: NodeId, told: readonly ToldChunk[]): void {
    const { traces, onChunks } = this.#context;
    const asked = this.#asked.get(from);
    if (asked !== undefined) asked.left -= 1;
    if (asked?.left === 0) this.#asked.delete(from);
    const [self, ownLife] = [this.#context.self, this.#ownLife ?? Number.POSITIVE_INFINITY];
    for (const { node, chunk } of told) {
      if (node !== self) continue;
      // It hears what it has told on this page: that was all there is from before.
      if (chunk.life >= ownLife) this.#hasOwnPast = true;
      else this.#pastUpTo = [chunk.life, chunk.number];
    }
    // Nobody tells what was not asked for.
    const news = told.filter(({ node, chunk }) => asked?.nodes.has(node) === true && traces.add(node, chunk));
    for (const each of news) this.#goBackTo(each);
    for (const node of new Set(news.map((each) => each.node))) this.#tellNews(node);
    if (news.length > 0) onChunks(news);
    this.follow();
  }

  /** A chunk that has come here late was not told to those who have heard what follows it. */
  #goBackTo({ node, chunk }: ToldChunk): void {
    const before: Cursor = [chunk.life, chunk.number - 1];
    for (const question of this.#questions.values()) {
      const told = question.after.get(node);
      if (told !== undefined) question.after = new Map(question.after).set(node, earlier(before, told));
    }
  }

  #askAll(): void {
    const { wayTo } = this.#context;
    const byWay = new Map<NodeId, Set<NodeId>>();
    for (const [node, askers] of this.#wanted()) {
      const way = wayTo(node);
      // A neighbour that asks this tab for it must not be asked: it has another idea of who is linked to whom, for a moment.
      if (way === null || askers?.has(way) === true) continue;
      byWay.set(way, (byWay.get(way) ?? new Set()).add(node));
    }
    for (const [peer, nodes] of byWay) this.#ask(peer, nodes);
  }

  /** The nodes whose traces are wanted here, each with the neighbours that want it; null: this page wants it itself. */
  #wanted(): ReadonlyMap<NodeId, Set<NodeId> | null> {
    const { self, followed, scheduler } = this.#context;
    const wanted = new Map<NodeId, Set<NodeId> | null>();
    for (const [peer, { after, askedMs }] of this.#questions) {
      if (scheduler.now() - askedMs > forgetAfterMs) this.#questions.delete(peer);
      else for (const node of after.keys()) wanted.set(node, (wanted.get(node) ?? new Set()).add(peer));
    }
    for (const node of followed()) wanted.set(node, null);
    if (this.#hasOwnPast) wanted.delete(self);
    else wanted.set(self, null);
    return wanted;
  }

  #ask(peer: NodeId, nodes: ReadonlySet<NodeId>): void {
    const { self, scheduler, traces, send } = this.#context;
    const now = scheduler.now();
    const asked = this.#asked.get(peer);
    const isAsked = asked !== undefined && now - asked.askedMs < askAgainMs;
    if (isAsked && [...nodes].every((node) => asked.nodes.has(node))) return;
    const restMs = this.#restMs();
    this.#asked.set(peer, { nodes, askedMs: now, left: Math.ceil(answersFor(restMs) / 2) });
    const after = new Map(
      [...nodes].map((node) => [node, node === self ? this.#pastUpTo : traces.newest(node)]),
    );
    const isSent = send(peer, encodeFollow(after, restMs));
    this.#hasAsked ||= isSent;
  }
}

/** A tab that rests between two questions wants all news at once. */
function answersFor(restMs: number): number {
  return restMs === 0 ? answersMax : 1;
}

function earlier(one: Cursor, other: Cursor): Cursor {
  const [life, number] = other;
  return isAfter({ life: one[0], number: one[1] }, { life, number }) ? other : one;
}
