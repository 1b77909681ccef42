import { CounterSchema } from '@quorate/shared/core';
import { decodeValue, encodeValue, NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { errorCodes } from '../../api/types.js';
import { faultsMax } from '../document/document.js';
import { RunIdSchema } from '../document/run-id.js';
import { SignedDocumentSchema } from '../document/signed.js';
import { TabRecordSchema, tabsMax } from '../tabs/roster.js';
import { OrderSchema } from './order.js';

/** The version of what tabs say to each other on the system plane. */
export const systemVersion = 13;

/** A code that this tab does not know is a newer one's; what it means stands in the message. */
const OrderErrorSchema = v.object({
  code: v.fallback(v.picklist(errorCodes), 'internal'),
  message: v.pipe(v.string(), v.maxLength(512)),
});
/** The number that joins an order and its answer. Each page numbers its own orders. */
const orderId = v.pipe(CounterSchema, v.minValue(1));

/** Evidence that a newcomer is told, the newest. */
export const proofsMax = 32;

const tabs = v.pipe(v.array(TabRecordSchema), v.maxLength(tabsMax));

/**
 * The messages between tabs on the system plane. `hello` opens a link; `document` and `tab` spread news, and `digest`
 * finds out where some was lost, which `news` then brings; `order` asks the tab at the other end of a link to do something to its node, or to
 * change the room, and is answered by `ordered`; `reached` says that a node has come to what the run was to pause at; `summary` tells how a
 * node is; `proofs` tell a neighbour who has been found to lie. `overlay` is the room's gossip, which carries news to every tab, and `told` carries it to linked tabs.
 */
const SystemMessageSchema = v.variant('type', [
  v.object({
    type: v.literal('hello'),
    document: v.nullable(SignedDocumentSchema),
    tabs,
  }),
  /** A broadcast, sent by its origin directly to a linked tab. */
  v.object({ type: v.literal('told'), payload: v.pipe(v.instance(Uint8Array), v.maxLength(64 * 1024)) }),
  /** A message of the room's gossip, which has a schema of its own. */
  v.object({ type: v.literal('overlay'), message: v.unknown() }),
  v.object({
    type: v.literal('digest'),
    /** Alike for two tabs that have the same document, and have heard the same of all tabs, as far as chance goes. */
    document: CounterSchema,
    tabs: CounterSchema,
  }),
  v.object({
    type: v.literal('news'),
    document: v.nullable(SignedDocumentSchema),
    tabs,
    /** The sender wants to be told in turn what it may lack. */
    wantsBack: v.boolean(),
  }),
  v.object({ type: v.literal('document'), document: SignedDocumentSchema }),
  v.object({ type: v.literal('tab'), tab: TabRecordSchema }),
  v.object({ type: v.literal('wantSummaries') }),
  /** Asks a tab to open its end of a data channel between the two labs. */
  v.object({ type: v.literal('labChannel'), id: CounterSchema }),
  v.object({ type: v.literal('order'), id: orderId, order: OrderSchema }),
  v.object({ type: v.literal('reached'), run: RunIdSchema, serial: CounterSchema }),
  v.object({ type: v.literal('ordered'), id: orderId, error: v.nullable(OrderErrorSchema) }),
  v.object({ type: v.literal('proofs'), events: v.pipe(v.array(v.unknown()), v.maxLength(proofsMax)) }),
  v.object({ type: v.literal('flash'), node: NodeIdSchema, serial: CounterSchema }),
  v.object({
    type: v.literal('summary'),
    /** Its newest state, or evidence that it has found. Checked one by one where they are read. */
    events: v.pipe(v.array(v.unknown()), v.maxLength(64)),
    touched: v.pipe(
      v.record(v.pipe(v.string(), v.maxLength(64)), CounterSchema),
      v.check((counts) => Object.keys(counts).length <= faultsMax, 'too many faults'),
    ),
  }),
]);

export type SystemMessage = v.InferOutput<typeof SystemMessageSchema>;

/** News of the room, which may be spread. Words to one tab go over a link to it, which vouches for who says them. */
export type News = Extract<SystemMessage, { type: (typeof newsTypes)[number] }>;
const newsTypes = ['document', 'tab', 'wantSummaries', 'reached', 'flash', 'summary'] as const;

export function isNews(message: SystemMessage): message is News {
  return newsTypes.some((type) => type === message.type);
}

/** A message that is none of ours, of another version, or one too many; the text says what is wrong with it. */
export class SystemMessageError extends Error {
  override readonly name = 'SystemMessageError';

  constructor(
    readonly code: 'malformed' | 'wrong-version' | 'too-often',
    message: string,
  ) {
    super(message);
  }
}

/** A tab's word to the sender of something that it dropped: on which plane (`lab`, `system`), why, and what to do. */
export type Refusal = { readonly plane: string; readonly code: string; readonly message: string };

/** A refusal has this word where other messages have their version, so that tabs of every version from 2 on can read it. */
const refusedTag = 'refused';
const refusalLengthMax = { plane: 16, code: 32, message: 300 } as const;

export function encodeRefusal({ plane, code, message }: Refusal): Uint8Array<ArrayBuffer> {
  return encodeValue([refusedTag, plane, code, message.slice(0, refusalLengthMax.message)]);
}

/** The refusal that a decoded frame is, or null. It never throws: a refusal, however odd, must not be answered by one. */
export function readRefusal(value: unknown): Refusal | null {
  if (!Array.isArray(value) || value[0] !== refusedTag) return null;
  const parts: readonly unknown[] = value;
  const part = (at: number, lengthMax: number): string => {
    const given = parts[at];
    return typeof given === 'string' ? given.slice(0, lengthMax) : '';
  };
  const { plane, code, message } = refusalLengthMax;
  return { plane: part(1, plane), code: part(2, code), message: part(3, message) };
}

export function encodeSystem(message: SystemMessage): Uint8Array<ArrayBuffer> {
  return encodeValue([systemVersion, message]);
}

/** Checks and decodes a frame of the system plane. Throws `SystemMessageError` or the codec's `WireError`. */
export function decodeSystem(bytes: Uint8Array): SystemMessage {
  return readSystem(decodeValue(bytes));
}

/** Checks a decoded frame of the system plane. Throws `SystemMessageError`. */
export function readSystem(value: unknown): SystemMessage {
  if (!Array.isArray(value) || value[0] !== systemVersion) {
    throw new SystemMessageError(
      'wrong-version',
      `wrong version: this tab speaks version ${systemVersion}; reload the older tab`,
    );
  }
  const result = v.safeParse(SystemMessageSchema, value[1]);
  if (result.success) return result.output;
  const [issue] = result.issues;
  throw new SystemMessageError('malformed', `${v.getDotPath(issue) ?? 'message'}: ${issue.message}`);
}
