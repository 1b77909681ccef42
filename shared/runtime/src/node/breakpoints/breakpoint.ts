import { CounterSchema } from '@quorate/protocols/core';
import * as v from 'valibot';

export const pauseTriggers = ['candidacy', 'vote', 'lead', 'commit'] as const;
/**
 * An event at which a running cluster can pause: the next candidacy, vote, new leader or committed
 * command. In single-decree protocols, `commit` is the next server to learn the chosen value. Raft's
 * pre-votes do not count.
 */
export type PauseTrigger = (typeof pauseTriggers)[number];

/** Maximum number of breakpoints in one run. */
export const maxBreakpoints = 16;
/** Maximum number of nodes in one of a breakpoint's lists. */
export const maxListedNodes = 16;

const name = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
const nodes = v.optional(v.pipe(v.array(name), v.maxLength(maxListedNodes), v.readonly()));

const messageFilter = {
  /** The message type as it appears in the trace, such as `AppendEntries`. */
  kind: v.optional(name),
  /** The least number of log entries or payloads in the message. 1 excludes heartbeats. */
  minEntries: v.optional(CounterSchema),
};

/** The events that a breakpoint can hold back. */
const holdableEvents = [
  v.strictObject({ event: v.literal('send'), ...messageFilter, to: nodes, exceptTo: nodes }),
  v.strictObject({ event: v.literal('timeout'), timer: name }),
] as const;

/** A node's reports to other tabs: its trace, its summary and its evidence of equivocation. */
const reportEvent = v.strictObject({ event: v.literal('report') });

/**
 * The turn of a person who plays a node by hand. From this view on, every server withholds its timeouts, and its
 * messages of these `kinds` about this sequence number.
 */
const turnEvent = v.strictObject({
  event: v.literal('turn'),
  player: name,
  epoch: CounterSchema,
  sequence: CounterSchema,
  kinds: v.pipe(v.array(name), v.maxLength(4), v.readonly()),
});
export type TurnEvent = v.InferOutput<typeof turnEvent>;

const eventSchema = v.variant('event', [
  ...holdableEvents,
  v.strictObject({ event: v.literal('receive'), ...messageFilter, from: nodes }),
  v.strictObject({ event: v.literal('note'), code: name }),
  /** A candidacy, vote, new leader or commit. A `commit` matches only log entries after `afterIndex`. */
  v.strictObject({ event: v.picklist(pauseTriggers), afterIndex: v.optional(CounterSchema) }),
]);

const scope = {
  /** The nodes at which the breakpoint is set. The default is every server, or every node for `hold`. */
  nodes,
  /** If true, the tab that controls the run removes the breakpoint when it next resumes the run. */
  untilResume: v.optional(v.boolean()),
  /**
   * True if a lesson's script set the breakpoint. Rewinding to the middle of the script removes the
   * breakpoint, because the script is no longer running to do so.
   */
  scripted: v.optional(v.boolean()),
};

/**
 * Schema of a breakpoint: what a node's runtime does when an event occurs in its server process.
 *
 * - `hold` withholds matching messages and timeouts. When the breakpoint is removed, the messages are sent
 *   and the timers start again. Holding `report` makes the whole run secret; see `isSecrecyHold`.
 * - `pause` and `crash` stop the node, once, at the end of the step in which the event occurs. If the event
 *   is a `send`, the matching messages are withheld too.
 */
export const breakpointSchema = v.variant('action', [
  v.strictObject({
    action: v.literal('hold'),
    on: v.variant('event', [...holdableEvents, reportEvent, turnEvent]),
    ...scope,
  }),
  v.strictObject({ action: v.picklist(['pause', 'crash']), on: eventSchema, ...scope }),
]);

/** A breakpoint of the form `{action, on, nodes?, untilResume?}`. See "Breakpoints" in the API guide. */
export type Breakpoint = v.InferOutput<typeof breakpointSchema>;
export type BreakpointEvent = v.InferOutput<typeof eventSchema>;
/** The sending of a message or a report, the expiry of a timer, or a player's turn. A breakpoint can hold back only these events. */
export type HoldableEvent = Extract<Breakpoint, { action: 'hold' }>['on'];
/** A breakpoint together with the id that is used to remove it. An id is never reused. */
export type BreakpointWithId = { readonly id: string; readonly breakpoint: Breakpoint };
/** A breakpoint that has stopped a node, and how it stopped it. */
export type BreakpointHit = { readonly id: string; readonly action: 'pause' | 'crash' };

/** Returns whether the event is one that every protocol reports: a candidacy, vote, new leader or commit. */
export function isPauseTriggerEvent(
  on: Breakpoint['on'],
): on is Extract<BreakpointEvent, { event: PauseTrigger }> {
  return pauseTriggers.some((milestone) => milestone === on.event);
}

/**
 * Returns whether a breakpoint makes its run secret. In a secret run, a tab learns about other nodes only from
 * the protocol messages that its own node receives.
 */
export function isSecrecyHold({ breakpoint }: BreakpointWithId): boolean {
  return breakpoint.on.event === 'report';
}
