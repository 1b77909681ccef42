import * as v from 'valibot';
import { CounterSchema } from '../../core/index.js';
import { faultSchema } from '../../faults/index.js';
import { breakpointSchema } from '../breakpoints/breakpoint.js';
import type { RunCheckpoint, RuntimeCheckpoint } from './types.js';

const number = v.pipe(v.number(), v.finite());
const name = v.string();
const bytes = v.instance(Uint8Array);
const timerPosition = v.tuple([number, CounterSchema]);
const random = v.strictObject({ a: number, b: number, c: number, counter: number });

const clock = v.strictObject({
  clusterMs: number,
  realMs: number,
  floorMs: number,
  timeScale: v.pipe(number, v.gtValue(0)),
  paused: v.boolean(),
  wakeTimer: v.nullable(v.strictObject({ forMs: number, at: timerPosition })),
});

const item = v.strictObject({ frame: bytes, snapshot: v.nullable(bytes) });
const waiting = v.strictObject({
  item,
  bytes: CounterSchema,
  dueMs: number,
  sequence: CounterSchema,
  isSigned: v.boolean(),
  isRefused: v.boolean(),
});
const inbox = v.array(
  v.strictObject({
    from: name,
    dueMs: number,
    lastSequence: CounterSchema,
    wakeTimer: timerPosition,
    waiting: v.pipe(v.array(waiting), v.minLength(1)),
  }),
);

const snapshot = v.strictObject({ serial: CounterSchema, index: CounterSchema, data: bytes });
const outgoingSnapshot = v.strictObject({ name, to: name, announcement: v.unknown(), snapshot });
const sending = v.strictObject({
  offset: CounterSchema,
  retries: CounterSchema,
  restarts: CounterSchema,
  retryTimer: timerPosition,
});
const receiving = v.strictObject({
  transfer: CounterSchema,
  announcement: v.unknown(),
  total: CounterSchema,
  chunks: v.array(bytes),
  received: CounterSchema,
  isWaiting: v.boolean(),
  lastChunkAtMs: number,
  isDisconnected: v.boolean(),
});
const snapshots = v.strictObject({
  inbox,
  receivers: v.array(v.tuple([name, v.array(v.tuple([name, receiving]))])),
  transfers: v.array(v.tuple([CounterSchema, outgoingSnapshot, sending])),
  unfinished: v.array(v.tuple([name, v.strictObject({ transfer: CounterSchema, serial: CounterSchema })])),
  waiting: v.array(v.tuple([outgoingSnapshot, timerPosition])),
  nextTransfer: CounterSchema,
  cleanupTimer: v.nullable(timerPosition),
});

const request = CounterSchema;
const operation = bytes;
const requestBody = v.variant('type', [
  v.strictObject({ type: v.picklist(['propose', 'read']), request, operation }),
  v.strictObject({
    type: v.literal('control'),
    request,
    action: v.variant('kind', [
      v.strictObject({ kind: v.literal('reconfigure'), voters: v.array(name) }),
      v.strictObject({ kind: v.literal('transferLeadership'), to: name }),
    ]),
  }),
]);
const idleSession = v.strictObject({
  lastUse: CounterSchema,
  sinceMs: number,
  isClaimed: v.boolean(),
  request: v.nullable(request),
});
const instance = v.strictObject({
  // Only a `Process` knows the shape of its state. Invalid state fails the node at its next step, like a
  // failed assertion.
  state: v.unknown(),
  timers: v.array(v.tuple([name, number, timerPosition])),
  lastDurable: CounterSchema,
  stores: v.strictObject({ committed: v.nullable(bytes), tentative: v.nullable(bytes) }),
  sessionExpiry: v.strictObject({
    epoch: number,
    idleSessions: v.array(v.tuple([CounterSchema, idleSession])),
    checkTimer: v.nullable(timerPosition),
  }),
  queries: v.array(
    v.strictObject({ type: v.literal('query'), query: CounterSchema, operation, atIndex: CounterSchema }),
  ),
  snapshot: v.nullable(snapshot),
  pausedRequests: v.array(v.tuple([requestBody, timerPosition])),
  role: v.string(),
  lastTracedState: v.string(),
});

const statement = v.strictObject({ bytes, signature: bytes, from: name });
const held = v.strictObject({ what: v.string(), statement, isProven: v.boolean() });
const tokens = v.array(v.tuple([name, number, number]));
const evidence = v.strictObject({
  statements: v.array(
    v.strictObject({ signer: name, provenCount: CounterSchema, slots: v.array(v.tuple([v.string(), held])) }),
  ),
  dependencies: v.array(
    v.tuple([
      name,
      v.array(v.tuple([v.string(), v.strictObject({ what: v.string(), by: name, slot: v.string() })])),
    ]),
  ),
  requestedAtMs: v.array(v.tuple([v.string(), number])),
  requestLimiter: tokens,
  replyLimiter: tokens,
  verificationLimiter: tokens,
});
const equivocationDetector = v.strictObject({
  evidence: v.nullable(evidence),
  unsignedClaims: v.nullable(v.array(v.tuple([name, v.array(v.tuple([v.string(), v.string()]))]))),
  inbox,
});

const entry = v.strictObject({ index: CounterSchema, epoch: CounterSchema, command: bytes });
const run: v.GenericSchema<unknown, RunCheckpoint> = v.strictObject({
  run: name,
  protocol: name,
  voters: v.array(name),
  options: v.unknown(),
  random,
  clock,
  faults: v.strictObject({
    entries: v.array(v.strictObject({ id: v.string(), fault: faultSchema })),
    touched: v.array(v.tuple([v.string(), CounterSchema])),
  }),
  clockFaults: v.strictObject({ done: v.nullable(v.array(v.string())), rate: number }),
  breakpoints: v.strictObject({
    entries: v.array(v.strictObject({ id: v.string(), breakpoint: breakpointSchema })),
    hitIds: v.array(v.string()),
    heldMessages: v.array(v.strictObject({ to: name, target: name, message: v.unknown() })),
    heldTimers: v.array(v.tuple([name, number])),
  }),
  peersUp: v.array(name),
  instances: v.array(v.tuple([name, instance, v.array(name)])),
  inbound: v.array(v.tuple([name, inbox])),
  snapshots,
  withheldSnapshots: v.array(outgoingSnapshot),
  equivocationDetector,
  requests: v.strictObject({ next: request, open: v.array(request) }),
  recentCommands: v.array(
    v.union([v.strictObject({ command: v.nullable(bytes) }), v.strictObject({ payload: bytes })]),
  ),
  commandReporter: v.strictObject({ waiting: v.array(entry), emitted: v.array(v.string()) }),
  proposals: v.array(
    v.strictObject({
      sequence: CounterSchema,
      epoch: CounterSchema,
      digest: v.string(),
      commands: v.array(bytes),
    }),
  ),
});

const runCounters = v.strictObject({
  count: CounterSchema,
  reports: CounterSchema,
  missing: CounterSchema,
  reportsMissing: CounterSchema,
});

/** Validates a runtime checkpoint that was loaded from a file. */
export const RuntimeCheckpointSchema: v.GenericSchema<unknown, RuntimeCheckpoint> = v.strictObject({
  self: name,
  incarnation: CounterSchema,
  clock: v.strictObject({ ...clock.entries, paused: v.literal(true) }),
  counters: v.strictObject({ seq: CounterSchema, clock: CounterSchema, messages: CounterSchema }),
  countersByRun: v.array(v.tuple([name, runCounters])),
  peersUp: v.array(name),
  runs: v.array(run),
});
