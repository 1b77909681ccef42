import * as v from 'valibot';
import { hashLength } from '../../sdk/index.js';
import {
  defineFormat,
  type MessageOf,
  naturalNumber,
  requestIdSchema,
  type StepOf,
  shortText,
} from '../harness/formats.js';

/** The highest sequence number. */
export const highWatermark = 50;
/** The time within which a replica must act on a message. */
export const reactionMs = 50;
/** The bounds on a replica's initial timeout. */
export const timeoutMs = { min: 500, max: 2_000 };

const hash = v.pipe(v.string(), v.maxLength(hashLength));
const signer = v.pipe(v.string(), v.regex(/^n\d{1,2}$/));
const order = { view: naturalNumber, seq: naturalNumber, digest: hash };

/** Defines a signed message. It cannot have extra fields, because removing them would invalidate its signature. */
function defineSigned<const Type extends string, const Fields extends v.ObjectEntries>(
  type: Type,
  fields: Fields,
) {
  return v.strictObject({ type: v.literal(type), ...fields, signer, signature: hash });
}

const request = defineSigned('Request', { id: requestIdSchema, operation: shortText });
const prePrepare = defineSigned('PrePrepare', {
  ...order,
  request: v.nullable(v.pipe(request, v.title('Request'))),
});
const prepare = defineSigned('Prepare', order);
const certificate = v.strictObject({
  prePrepare: v.pipe(prePrepare, v.title('PrePrepare')),
  prepares: v.array(v.pipe(prepare, v.title('Prepare'))),
});
const viewChange = defineSigned('ViewChange', { view: naturalNumber, prepared: v.array(certificate) });
const newView = defineSigned('NewView', {
  view: naturalNumber,
  viewChanges: v.array(v.pipe(viewChange, v.title('ViewChange'))),
  prePrepares: v.array(certificate.entries.prePrepare),
});

export const formats = {
  messages: [request, prePrepare, prepare, defineSigned('Commit', order), viewChange, newView],
  requests: [defineFormat('submit', { operation: shortText })],
  outputs: [defineFormat('executed', { seq: naturalNumber, operation: v.nullable(shortText) })],
  timers: null,
};

export type PbftStep = StepOf<typeof formats>;
export type Message<Type = string> = Extract<MessageOf<typeof formats>, { type: Type }>;
export type Request = Message<'Request'>;
export type PrePrepare = Message<'PrePrepare'>;
export type ViewChange = Message<'ViewChange'>;
export type NewView = Message<'NewView'>;
export type VoteType = 'Prepare' | 'Commit';
export type Certificate = v.InferOutput<typeof certificate>;
/** The claim that a request has a sequence number in a view. */
export type Order = Pick<PrePrepare, 'view' | 'seq' | 'digest'>;

/** Returns the signed messages directly inside a message. */
export function listNested(message: Message): Message[] {
  switch (message.type) {
    case 'PrePrepare':
      return message.request === null ? [] : [message.request];
    case 'ViewChange':
      return message.prepared.flatMap((each) => [each.prePrepare, ...each.prepares]);
    case 'NewView':
      return [...message.viewChanges, ...message.prePrepares];
    default:
      return [];
  }
}

/** Names a message in a report, as in `Prepare(view 0, seq 1)`. */
export function formatMessage(message: {
  readonly type: string;
  readonly view?: number;
  readonly seq?: number;
}): string {
  const fields = (['view', 'seq'] as const)
    .filter((name) => name in message)
    .map((name) => `${name} ${message[name]}`);
  return `\`${message.type}${fields.length === 0 ? '' : `(${fields.join(', ')})`}\``;
}
