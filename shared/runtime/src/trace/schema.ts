import {
  CounterSchema,
  clipText,
  maxClaimLength,
  maxCounter,
  maxObservationDetailLength,
  maxReasonsPerStep,
  maxShownSequenceNumbers,
  sequenceNumberPhases,
} from '@quorate/protocols/core';
import { maxPayloadPreviewLength } from '@quorate/protocols/encoding';
import * as v from 'valibot';
import {
  internalEntryKinds,
  maxChatValueCounts,
  maxCommandTextLength,
  maxEvidenceBytes,
  maxEvidenceSignatureBytes,
  maxLogEntriesPerEvent,
  maxMergedCommitBatches,
  maxProposedCommandsPerEvent,
  maxRecentCommands,
  maxUnsignedClaimsPerEvent,
  type TraceEvent,
  type TraceEventBody,
} from './events.js';
import { maxTracedServers } from './limits.js';
import { measureTraceEvent } from './weight.js';

/** Maximum length of ids, names, codes and digests. */
const maxNameLength = 128;
/** Maximum length of a free-text field in a trace event. */
const maxTextLength = maxObservationDetailLength;
/**
 * Maximum number of items in a trace event's small collections, such as its timers, its nodes or the fields
 * of a message summary.
 */
const maxFields = 256;
/**
 * Maximum number of epoch changes in the log that a trace event describes. Real logs have far fewer, because
 * they are compacted.
 */
const maxLogEpochs = 4_096;
/**
 * Maximum quorum size in a trace event: the largest number of voters that any protocol allows. Bounded
 * because the screen draws one segment per vote of a quorum.
 */
const maxQuorum = 16;
/** Maximum number of fields in a reason, including its code. */
const maxReasonFields = 10;
const maxPublicKeyBytes = 64;

const name = v.pipe(v.string(), v.maxLength(maxNameLength));
const text = v.pipe(v.string(), v.maxLength(maxTextLength));
/** The text of a user's command. */
const commandText = v.pipe(v.string(), v.maxLength(maxCommandTextLength));
/**
 * Schema for a time in ms. It is bounded because a huge value would send the code that draws time axes into
 * an endless loop.
 */
const ms = v.pipe(v.number(), v.minValue(-maxCounter), v.maxValue(maxCounter));
const speed = v.pipe(v.number(), v.gtValue(0), v.maxValue(1));
/**
 * Schema for an epoch number. It accepts any non-negative safe integer, because one Byzantine node can raise
 * the epochs of correct nodes arbitrarily.
 */
const epoch = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const names = v.pipe(v.array(name), v.maxLength(maxFields));

function record<Value extends v.GenericSchema>(value: Value) {
  return v.pipe(
    v.record(name, value),
    v.check((fields) => Object.keys(fields).length <= maxFields, 'has too many fields'),
  );
}

const plain = record(v.nullable(v.union([text, v.number(), v.boolean()])));
/** Schema for a reason. It is small because a line of the event log keeps the reasons of several events. */
const reason = v.pipe(
  v.objectWithRest({ code: name }, v.nullable(v.union([name, v.number(), v.boolean()]))),
  v.check((fields) => Object.keys(fields).length <= maxReasonFields, 'has too many fields'),
  v.check((fields) => Object.keys(fields).join('').length <= maxNameLength, 'has long field names'),
);
const reasons = v.exactOptional(v.pipe(v.array(reason), v.maxLength(maxReasonsPerStep)));
const stepCause = { reasons, from: v.exactOptional(name) };
const timers = record(v.object({ setAtMs: ms, dueAtMs: ms }));

const slot = v.object({
  sequence: CounterSchema,
  phase: v.picklist(sequenceNumberPhases),
  epoch,
  prepares: CounterSchema,
  commits: CounterSchema,
  digest: name,
  isNull: v.boolean(),
  isLearned: v.exactOptional(v.literal(true)),
});

const slots = v.object({
  low: CounterSchema,
  high: CounterSchema,
  executed: CounterSchema,
  last: CounterSchema,
  quorum: v.pipe(CounterSchema, v.maxValue(maxQuorum)),
  shown: v.pipe(v.array(slot), v.maxLength(maxShownSequenceNumbers)),
});

const observation = v.object({
  role: name,
  epoch,
  leader: v.nullable(name),
  firstIndex: CounterSchema,
  lastIndex: CounterSchema,
  commitIndex: CounterSchema,
  appliedIndex: CounterSchema,
  logEpochs: v.pipe(v.array(v.tuple([CounterSchema, epoch])), v.maxLength(maxLogEpochs)),
  lastEntryDigest: v.exactOptional(name),
  votesNeeded: v.exactOptional(CounterSchema),
  votes: v.exactOptional(record(v.picklist(['yes', 'no']))),
  progress: v.exactOptional(record(v.object({ match: CounterSchema, next: CounterSchema }))),
  voters: v.exactOptional(names),
  incoming: v.exactOptional(names),
  learners: v.exactOptional(names),
  slots: v.exactOptional(slots),
  accepted: v.exactOptional(
    v.pipe(v.array(v.tuple([CounterSchema, epoch])), v.maxLength(maxShownSequenceNumbers)),
  ),
  lease: v.exactOptional(v.object({ heldUntilMs: v.nullable(ms), grantedUntilMs: v.nullable(ms) })),
  detail: plain,
});

const info = v.object({
  kind: name,
  epoch,
  entries: CounterSchema,
  answer: v.exactOptional(v.picklist(['yes', 'no'])),
  summary: plain,
});

function hex(maxBytes: number) {
  return v.pipe(v.string(), v.maxLength(maxBytes * 2), v.regex(/^(?:[0-9a-f]{2})*$/));
}
const signedBytes = v.object({
  bytes: hex(maxEvidenceBytes),
  signature: hex(maxEvidenceSignatureBytes),
  from: name,
});
const claim = v.pipe(v.string(), v.maxLength(maxClaimLength));

const envelope = {
  node: name,
  incarnation: CounterSchema,
  seq: CounterSchema,
  count: CounterSchema,
  report: v.exactOptional(v.pipe(CounterSchema, v.minValue(1))),
  run: name,
  instance: name,
  clock: CounterSchema,
  atMs: ms,
  wallMs: ms,
  isIdle: v.exactOptional(v.literal(true)),
};

function event<const Type extends string, Entries extends v.ObjectEntries>(type: Type, entries: Entries) {
  return v.object({ type: v.literal(type), ...envelope, ...entries });
}

type Of<Type extends TraceEventBody['type']> = Extract<TraceEvent, { readonly type: Type }>;

const schemas = {
  keyframe: event('keyframe', {
    observation: v.nullable(observation),
    digest: v.nullable(name),
    timers,
    speed,
    paused: v.boolean(),
  }),
  started: event('started', { recovered: v.boolean(), isDiskLost: v.exactOptional(v.literal(true)) }),
  stopped: event('stopped', {}),
  crashed: event('crashed', { why: text }),
  sent: event('sent', { message: name, to: name, info, bytes: CounterSchema, reasons }),
  arrived: event('arrived', { message: name, from: name, info, dueAtMs: ms }),
  delivered: event('delivered', { message: name, from: name, info, reasons }),
  lost: event('lost', {
    message: name,
    from: name,
    to: name,
    reason: v.picklist([
      'cut',
      'drop',
      'no-link',
      'overflow',
      'crashed',
      'stale-run',
      'no-instance',
      'unauthorised',
      'invalid',
      'forged',
    ]),
  }),
  faultApplied: event('faultApplied', {
    message: name,
    by: v.picklist(['cut', 'drop', 'delay', 'duplicate']),
    fault: name,
  }),
  sentLocally: event('sentLocally', { info }),
  held: event('held', { to: name, info, untilResume: v.boolean() }),
  breakpoint: event('breakpoint', { breakpoint: name }),
  timerFired: event('timerFired', { timer: name }),
  persisted: event('persisted', { write: CounterSchema, ops: CounterSchema }),
  state: event('state', {
    observation,
    timers,
    timeoutScale: v.exactOptional(v.pipe(v.number(), v.minValue(1), v.maxValue(1_000))),
    applied: v.exactOptional(v.tuple([CounterSchema, name])),
    decided: v.exactOptional(v.pipe(v.array(commandText), v.maxLength(maxRecentCommands))),
    tally: v.exactOptional(
      v.pipe(v.array(v.tuple([commandText, CounterSchema])), v.maxLength(maxChatValueCounts)),
    ),
  }),
  applied: event('applied', {
    first: CounterSchema,
    last: CounterSchema,
    digest: name,
    lastCommand: v.exactOptional(CounterSchema),
    earlier: v.exactOptional(
      v.pipe(v.array(v.tuple([CounterSchema, name])), v.maxLength(maxMergedCommitBatches)),
    ),
  }),
  entryText: event('entryText', {
    entries: v.pipe(
      v.array(v.tuple([CounterSchema, epoch, name, commandText, name])),
      v.maxLength(maxLogEntriesPerEvent),
    ),
    internal: v.exactOptional(
      v.pipe(
        v.array(v.tuple([CounterSchema, epoch, v.picklist(internalEntryKinds)])),
        v.maxLength(maxLogEntriesPerEvent),
      ),
    ),
    members: v.exactOptional(
      v.pipe(v.array(v.tuple([CounterSchema, epoch, names, names])), v.maxLength(maxLogEntriesPerEvent)),
    ),
  }),
  proposed: event('proposed', {
    sequence: CounterSchema,
    epoch,
    digest: name,
    entries: v.pipe(v.array(v.tuple([name, commandText, name])), v.maxLength(maxProposedCommandsPerEvent)),
  }),
  delivery: event('delivery', {
    origin: name,
    originIncarnation: CounterSchema,
    sequence: CounterSchema,
    bytes: CounterSchema,
    digest: name,
    preview: v.pipe(v.string(), v.maxLength(maxPayloadPreviewLength)),
    isRecovered: v.boolean(),
    relayedBy: v.exactOptional(name),
  }),
  role: event('role', { role: name, epoch, leader: v.nullable(name), ...stepCause }),
  snapshot: event('snapshot', {
    phase: v.picklist(['taken', 'sending', 'sent', 'receiving', 'installed', 'rejected']),
    index: CounterSchema,
    peer: v.nullable(name),
    bytes: CounterSchema,
  }),
  peer: event('peer', { peer: name, up: v.boolean() }),
  speed: event('speed', { speed, paused: v.boolean() }),
  cuts: event('cuts', {
    links: v.pipe(v.array(v.tuple([name, name])), v.maxLength(maxTracedServers * maxTracedServers)),
  }),
  note: event('note', { code: name, data: plain, isReport: v.exactOptional(v.literal(true)), ...stepCause }),
  evidence: event('evidence', {
    signer: name,
    publicKey: hex(maxPublicKeyBytes),
    slot: claim,
    statements: v.tuple([signedBytes, signedBytes]),
  }),
  claims: event('claims', {
    from: name,
    claims: v.pipe(v.array(v.tuple([claim, claim])), v.maxLength(maxUnsignedClaimsPerEvent)),
  }),
  gap: event('gap', {
    missing: CounterSchema,
    reports: CounterSchema,
    isBusy: v.exactOptional(v.literal(true)),
  }),
} satisfies { readonly [Type in TraceEventBody['type']]: v.GenericSchema<unknown, Of<Type>> };

type DeepReadonly<T> = T extends object ? { readonly [Key in keyof T]: DeepReadonly<T[Key]> } : T;
type Checked = DeepReadonly<v.InferOutput<(typeof schemas)[TraceEventBody['type']]>>;
/** Compile-time check that the schemas accept every `TraceEvent`: this type is `never` if they do not. */
type Known = [Exclude<TraceEvent, Checked>] extends [never] ? TraceEvent : never;

const EnvelopeSchema = v.object({ type: name, ...envelope });

/**
 * The result of parsing another node's trace event. `newer` is an event whose type this version does not
 * know.
 */
export type ParsedTraceEvent =
  | { readonly kind: 'event'; readonly event: TraceEvent }
  | { readonly kind: 'newer'; readonly event: v.InferOutput<typeof EnvelopeSchema> }
  | { readonly kind: 'bad'; readonly why: string };

/** Validates a decoded trace event from another node, strips unknown fields and records its weight. */
export function parseTraceEvent(value: unknown): ParsedTraceEvent {
  const type = typeof value === 'object' && value !== null && 'type' in value ? value.type : null;
  if (typeof type !== 'string') return { kind: 'bad', why: 'an event without a type' };
  if (!isKnown(type)) {
    const newer = v.safeParse(EnvelopeSchema, value, { abortEarly: true });
    return newer.success ? { kind: 'newer', event: newer.output } : bad('an unknown event', newer.issues);
  }
  const result = v.safeParse(schemas[type], value, { abortEarly: true });
  if (!result.success) return bad(type, result.issues);
  const known: Known = result.output;
  if (measureTraceEvent(known) > maxHeapBytesOf(known)) return { kind: 'bad', why: `${type} is too large` };
  return { kind: 'event', event: known };
}

/**
 * Returns the most memory that an event of this type may use, in bytes. The limit is lower for the types that
 * the UI keeps many of: it keeps thousands of messages and hundreds of notes, but only one state per node.
 */
function maxHeapBytesOf(event: TraceEvent): number {
  if ('info' in event || event.type === 'role') return 16 * 1024;
  return event.type === 'note' ? 64 * 1024 : 1024 * 1024;
}

function isKnown(type: string): type is TraceEventBody['type'] {
  return Object.hasOwn(schemas, type);
}

function bad(
  what: string,
  [issue]: readonly [v.BaseIssue<unknown>, ...v.BaseIssue<unknown>[]],
): ParsedTraceEvent {
  // Valibot's own messages are avoided because they quote the input, however long it is.
  return {
    kind: 'bad',
    why: `${what} has an invalid field: ${clipText(v.getDotPath(issue) ?? 'form', maxNameLength)}`,
  };
}
