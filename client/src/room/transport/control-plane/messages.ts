import { CounterSchema, clipText } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { maxFaults } from '@quorate/runtime/faults';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { quorateErrorCodes } from '../../../api/error.js';
import { maxTabs, SignedBroadcastSchema, TabRecordSchema } from '../../members/index.js';
import {
  BreakpointIdSchema,
  type GroupKey,
  GroupKeySchema,
  GroupReportSchema,
  GroupViewSchema,
  maxGroupRecords,
  RunIdSchema,
  type SignedBody,
  SignedBodySchema,
  type SignedDocument,
  SignedDocumentSchema,
} from '../../state/index.js';
import { RemoteCommandSchema } from './remote-command.js';

/** The version of these messages. Increment it after an incompatible change, so that older tabs ask their users to reload. */
export const controlPlaneVersion = 36;

/** Maximum number of tabs on a tunnel's route, including both ends. */
export const maxRouteLength = 12;
/** Maximum number of proofs of equivocation sent to a newly connected tab. The newest are sent. */
export const maxEvidencePerMessage = 32;
/** Maximum number of buckets into which anti-entropy divides the tab records. */
export const maxBuckets = 64;

/**
 * The error in a reply to another tab's command. An error code that this version does not know is read as
 * `internal`.
 */
const CommandErrorSchema = v.object({
  code: v.fallback(v.picklist(quorateErrorCodes), 'internal'),
  message: v.pipe(v.string(), v.maxLength(512)),
});
/** Maximum number of records in one request. A full group and its spare nodes fit. */
export const maxRequestedRecords = 16;
/** The id that matches a remote command to its reply. Each page numbers its own commands. */
const commandId = v.pipe(CounterSchema, v.minValue(1));
/** When the sender stops waiting, on the receiver's monotonic clock. See `PeerClocks`. */
const deadline = v.object({ atMs: v.number(), timeoutMs: v.number() });
/** The time on the sender's monotonic clock. */
const nowMs = v.pipe(v.number(), v.minValue(0), v.maxValue(Number.MAX_SAFE_INTEGER));

type ProposedVersion =
  | { readonly key: null; readonly signed: SignedDocument | null }
  | { readonly key: GroupKey; readonly signed: SignedBody | null };
const ProposedVersionSchema: v.GenericSchema<unknown, ProposedVersion> = v.union([
  v.object({ key: v.null(), signed: v.nullable(SignedDocumentSchema) }),
  v.object({ key: GroupKeySchema, signed: v.nullable(SignedBodySchema) }),
]);

/**
 * The messages that tabs exchange on the control plane.
 *
 * - `hello` is the first message on a link.
 * - `document` and `tab` broadcast updates. `digest` detects lost ones, and `sync` repairs them.
 * - `requestRecords` asks for the records of a group's absent nodes. The reply is a `sync`.
 * - `command` is a remote command to the linked tab, and `commandReply` or `commandExpired` is its reply.
 * - `proposal` asks a witness to adopt a version before its author does, and `proposalReply` is the verdict.
 * - `breakpointHit` reports that a breakpoint has paused or crashed the sender's node.
 * - `summary` reports a node's state, and `evidence` the equivocation that it has found. `proofs` passes evidence on.
 * - `broadcast` carries a broadcast to linked tabs, and `overlay` gossips it to all others.
 * - `group` exchanges a group's document and its members' records, and `groupReport` carries its state to the teacher.
 * - `requestRoundTrip` asks for the measured round-trip time of one of the receiver's links, and `roundTrip` is the reply.
 * - `tunnel` carries a packet between two tabs that have no link.
 */
const ControlMessageSchema = v.variant('type', [
  v.object({
    type: v.literal('hello'),
    document: v.nullable(SignedDocumentSchema),
    tab: TabRecordSchema,
  }),
  /** A room-wide broadcast that its author sends directly to a connected tab, rather than by gossip. */
  v.object({ type: v.literal('broadcast'), payload: v.pipe(v.instance(Uint8Array), v.maxLength(64 * 1024)) }),
  /** A message of the room's gossip protocol, which has its own schema. */
  v.object({ type: v.literal('overlay'), message: v.unknown() }),
  v.object({
    type: v.literal('tunnel'),
    route: v.pipe(
      v.array(NodeIdSchema),
      v.maxLength(maxRouteLength),
      v.check((route) => new Set(route).size === route.length, 'the route has a loop'),
    ),
    packet: v.pipe(v.instance(Uint8Array), v.maxLength(17 * 1024)),
  }),
  v.object({
    type: v.literal('digest'),
    /** A hash of the sender's room document. Tabs compare hashes to detect that their copies differ. */
    document: CounterSchema,
    /** A hash of the tab records in each bucket. */
    tabs: v.pipe(v.array(CounterSchema), v.minLength(1), v.maxLength(maxBuckets)),
  }),
  v.object({
    type: v.literal('sync'),
    document: v.nullable(SignedDocumentSchema),
    tabs: v.pipe(v.array(SignedBroadcastSchema), v.maxLength(maxTabs)),
    /** If present, the receiver replies with its own document, and its tab records in the buckets that are true. */
    requestedBuckets: v.exactOptional(v.pipe(v.array(v.boolean()), v.minLength(1), v.maxLength(maxBuckets))),
  }),
  v.object({ type: v.literal('document'), document: SignedDocumentSchema }),
  v.object({ type: v.literal('tab'), tab: TabRecordSchema }),
  v.object({
    type: v.literal('group'),
    key: GroupKeySchema,
    /**
     * `open` is a tab's first message about the group, and always gets a `version` in reply. A periodic `digest`
     * gets one only if the digests differ. A `record` is the sender's own, which has just changed.
     */
    purpose: v.picklist(['open', 'digest', 'version', 'record']),
    digest: CounterSchema,
    document: v.nullable(SignedBodySchema),
    records: v.exactOptional(v.pipe(v.array(SignedBodySchema), v.maxLength(maxGroupRecords))),
    /** What a spectator receives instead of the digest, the document and the records. */
    view: v.exactOptional(GroupViewSchema),
    /** False if the sender has failed to link to a teacher, so that the next member must report. */
    canReport: v.boolean(),
  }),
  v.object({
    type: v.literal('proposal'),
    id: commandId,
    /** A hash of the version that the proposal follows. */
    base: CounterSchema,
    deadline,
    content: ProposedVersionSchema,
  }),
  v.object({
    type: v.literal('proposalReply'),
    id: commandId,
    /** `differs` means that the sender has another version, which it has sent just before. */
    verdict: v.picklist(['accepted', 'differs', 'expired']),
    nowMs,
  }),
  v.object({
    type: v.literal('groupReport'),
    key: GroupKeySchema,
    /** `unchanged` confirms the sender's last report, and `request` asks for that report again. */
    content: v.variant('kind', [
      v.object({
        kind: v.picklist(['current', 'outdated']),
        report: GroupReportSchema,
        /** See `RoomDocument.witnessed`. */
        witnessed: CounterSchema,
        ageMs: CounterSchema,
      }),
      v.object({ kind: v.literal('unchanged') }),
      v.object({ kind: v.literal('request') }),
    ]),
  }),
  v.object({
    type: v.literal('requestRecords'),
    tabs: v.pipe(v.array(NodeIdSchema), v.maxLength(maxRequestedRecords)),
  }),
  v.object({ type: v.literal('requestSummaries') }),
  v.object({ type: v.literal('requestRoundTrip'), peer: NodeIdSchema }),
  v.object({ type: v.literal('roundTrip'), peer: NodeIdSchema, ms: v.nullable(CounterSchema) }),
  /** Asks a tab to open its end of a data channel between the two node workers. */
  v.object({ type: v.literal('nodeChannel'), id: CounterSchema }),
  v.object({
    type: v.literal('command'),
    id: commandId,
    command: RemoteCommandSchema,
    deadline: v.exactOptional(deadline),
  }),
  v.object({ type: v.literal('commandExpired'), id: commandId, nowMs }),
  v.object({ type: v.literal('breakpointHit'), run: RunIdSchema, breakpoint: BreakpointIdSchema }),
  v.object({ type: v.literal('commandReply'), id: commandId, error: v.nullable(CommandErrorSchema) }),
  v.object({
    type: v.literal('proofs'),
    events: v.pipe(v.array(v.unknown()), v.maxLength(maxEvidencePerMessage)),
  }),
  v.object({ type: v.literal('evidence'), events: v.pipe(v.array(v.unknown()), v.maxLength(64)) }),
  v.object({
    type: v.literal('summary'),
    /** The node's latest `state` trace event. It is validated later, by the code that uses it. */
    events: v.pipe(v.array(v.unknown()), v.maxLength(64)),
    faultCounts: v.pipe(
      v.record(v.pipe(v.string(), v.maxLength(64)), CounterSchema),
      v.check((counts) => Object.keys(counts).length <= maxFaults, 'too many faults'),
    ),
  }),
]);

export type ControlMessage = v.InferOutput<typeof ControlMessageSchema>;

/**
 * The control messages that may be broadcast to the room. Messages for a single tab go over a direct link,
 * which authenticates the sender.
 */
export type RoomBroadcast = Extract<ControlMessage, { type: (typeof broadcastTypes)[number] }>;
const broadcastTypes = ['document', 'tab', 'requestSummaries', 'summary', 'evidence'] as const;

export function isRoomBroadcast(message: ControlMessage): message is RoomBroadcast {
  return broadcastTypes.some((type) => type === message.type);
}

/** Thrown for a control message that is malformed, forged, from another version, or over the rate limit. */
export class ControlMessageError extends Error {
  override readonly name = 'ControlMessageError';

  constructor(
    readonly code: 'malformed' | 'forged' | 'wrong-version' | 'too-often',
    message: string,
  ) {
    super(message);
  }
}

/**
 * A notice to a peer that one of its messages was dropped. It gives the kind of traffic (`plane`, such as
 * `data` or `control`), an error code and a readable explanation.
 */
export type RejectionNotice = { readonly plane: string; readonly code: string; readonly message: string };

/**
 * The tag that starts a notice that a message was rejected. Such notices carry no version number, so that
 * tabs running different versions can still read them.
 */
const refusedTag = 'refused';
const maxRefusalLengths = { plane: 16, code: 32, message: 300 } as const;

export function encodeRejectionNotice({ plane, code, message }: RejectionNotice): Uint8Array<ArrayBuffer> {
  return encodeValue([refusedTag, plane, code, clipText(message, maxRefusalLengths.message)]);
}

/**
 * Returns a decoded frame as a rejection notice, or null if it is not one. Never throws, because answering a
 * malformed notice with another notice could loop forever.
 */
export function readRejectionNotice(value: unknown): RejectionNotice | null {
  if (!Array.isArray(value) || value[0] !== refusedTag) return null;
  const parts: readonly unknown[] = value;
  const part = (at: number, maxLength: number): string => {
    const given = parts[at];
    return typeof given === 'string' ? clipText(given, maxLength) : '';
  };
  const { plane, code, message } = maxRefusalLengths;
  return { plane: part(1, plane), code: part(2, code), message: part(3, message) };
}

export function encodeControlMessage(message: ControlMessage): Uint8Array<ArrayBuffer> {
  return encodeValue([controlPlaneVersion, message]);
}

/** Returns whether an encoded message has this version of the control plane. */
export function hasOwnVersion(bytes: Uint8Array): boolean {
  // A message is a pair, so only the encoding of its second element differs from this one.
  return encodeValue([controlPlaneVersion, null])
    .slice(0, -1)
    .every((byte, i) => byte === bytes[i]);
}

/** Decodes and validates a control plane frame. Throws `ControlMessageError` or the codec's `WireError`. */
export function decodeControlMessage(bytes: Uint8Array): ControlMessage {
  return parseControlMessage(decodeValue(bytes));
}

/** Validates an already decoded control plane frame. Throws `ControlMessageError`. */
export function parseControlMessage(value: unknown): ControlMessage {
  if (!Array.isArray(value) || value[0] !== controlPlaneVersion) {
    throw new ControlMessageError(
      'wrong-version',
      `wrong version: this tab uses version ${controlPlaneVersion}; reload the older tab`,
    );
  }
  const result = v.safeParse(ControlMessageSchema, value[1], { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  throw new ControlMessageError('malformed', `${v.getDotPath(issue) ?? 'message'}: ${issue.message}`);
}
