import {
  CommandError,
  decodeResult,
  encodeChatCommand,
  isJson,
  isReadCommand,
} from '@quorate/protocols/commands';
import { decodeBroadcastReply } from '@quorate/protocols/common/broadcast';
import type { BroadcastId, NodeId, ProtocolKind, RunId } from '@quorate/protocols/core';
import {
  decodePayloadForDisplay,
  decodeValue,
  encodeValue,
  maxPayloadPreviewLength,
  WireError,
} from '@quorate/protocols/encoding';
import { decodeDecision } from '@quorate/protocols/paxos';
import type { RequestResult } from '@quorate/runtime';
import { encodeOperation } from '@quorate/runtime/store';
import { mapError, QuorateError, toResultBytesOrError } from './error.js';
import { OperationHistory } from './operation-history.js';
import type { ChosenValue, ClientApi, Command, CommandResult, Json, OperationHistoryEvent } from './types.js';

/** A client request, encoded for a node's runtime. */
export type EncodedRequest = { readonly kind: 'propose' | 'read'; readonly operation: Uint8Array };

/** A running node, real or simulated, through which a client sends requests. */
export type RequestTarget = {
  readonly node: NodeId;
  readonly run: RunId;
  readonly protocolKind: ProtocolKind;
  send(request: EncodedRequest): Promise<RequestResult | 'crashed'>;
  wallMs(): number;
};

/** The hint to show, by protocol kind, when a script calls a method that the protocol does not support. */
const wrongKindHints: { readonly [kind in ProtocolKind]: string } = {
  log: 'This protocol replicates a log: use quorate.submit.',
  broadcast: 'This protocol has no store: use quorate.broadcast.',
  custom: 'This protocol runs a user’s program: use quorate.propose.',
  decision: 'This protocol chooses a single value: use quorate.propose.',
};

export function encodeSubmission(protocolKind: ProtocolKind, command: Command): EncodedRequest {
  const operation = mapError('bad-command', CommandError, () => encodeOperation(command));
  requireKind(protocolKind, 'log');
  return { kind: isReadCommand(command) ? 'read' : 'propose', operation };
}

/** Encodes a broadcast from `node`. A protocol with a log broadcasts the value as a command. */
export function encodeBroadcast(protocolKind: ProtocolKind, node: NodeId, value: Json): EncodedRequest {
  requireJson(value);
  requireKind(protocolKind, 'log', 'broadcast');
  const encode = () => (protocolKind === 'log' ? encodeChatCommand(node, value) : encodeValue(value));
  return { kind: 'propose', operation: mapError('bad-command', CommandError, encode) };
}

export function encodeProposal(protocolKind: ProtocolKind, value: Json): EncodedRequest {
  requireJson(value);
  requireKind(protocolKind, 'decision', 'custom');
  return { kind: 'propose', operation: encodeValue(value) };
}

/** Sends client requests through one node, and records them for the linearizability checker. */
export class NodeClient implements Omit<ClientApi, 'status'> {
  readonly #getTarget: () => RequestTarget;
  #history: OperationHistory | null = null;

  /** `getTarget` throws a `QuorateError` if the node cannot send requests now. */
  constructor(getTarget: () => RequestTarget) {
    this.#getTarget = getTarget;
  }

  async submit(command: Command): Promise<CommandResult> {
    const { node, run, protocolKind, send, wallMs } = this.#getTarget();
    const request = encodeSubmission(protocolKind, command);
    if (this.#history?.run !== run) this.#history = new OperationHistory(node, run, wallMs);
    // The checker cannot use the rest of a list.
    const isContinuation = command.op === 'list' && command.after !== undefined;
    const complete = isContinuation ? undefined : this.#history.invoke(command);
    const answer = toResultBytesOrError(await send(request));
    if (answer instanceof QuorateError) {
      const isUnknown = answer.code !== 'busy' && answer.code !== 'too-large';
      complete?.(isUnknown ? 'unknown' : 'not-taken');
      const outcome = isUnknown ? ` The outcome of ${command.op} ${command.path} is unknown.` : '';
      throw new QuorateError(answer.code, answer.message + outcome);
    }
    const result = readCommandResult(answer);
    complete?.(result instanceof QuorateError ? 'unknown' : result);
    return orThrow(result);
  }

  async broadcast(value: Json): Promise<BroadcastId> {
    const { node, protocolKind, send } = this.#getTarget();
    const answer = orThrow(toResultBytesOrError(await send(encodeBroadcast(protocolKind, node, value))));
    if (protocolKind !== 'log') return decodeBroadcastReply(answer);
    const result = orThrow(readCommandResult(answer));
    if (!('index' in result)) throw new QuorateError('bad-command', 'The store rejected the broadcast.');
    return { origin: node, originIncarnation: 1, sequence: result.index };
  }

  async propose(value: Json): Promise<ChosenValue> {
    const { node, protocolKind, send } = this.#getTarget();
    const answer = orThrow(toResultBytesOrError(await send(encodeProposal(protocolKind, value))));
    if (protocolKind === 'custom') return { value: JSON.parse(String(decodeValue(answer))), by: node };
    const { by, payload } = decodeDecision(answer);
    return { value: decodePayloadForDisplay(payload, maxPayloadPreviewLength) as Json, by };
  }

  history(): readonly OperationHistoryEvent[] {
    return this.#history?.lines() ?? [];
  }

  /** Discards the operation history, for example because it belongs to the previous room. */
  clearHistory(): void {
    this.#history = null;
  }
}

function orThrow<Result>(result: Result | QuorateError): Result {
  if (result instanceof QuorateError) throw result;
  return result;
}

function requireKind(kind: ProtocolKind, ...supported: readonly ProtocolKind[]): void {
  if (!supported.includes(kind)) throw new QuorateError('unsupported', wrongKindHints[kind]);
}

function requireJson(value: unknown): void {
  if (!isJson(value))
    throw new QuorateError('bad-command', 'Pass a JSON value: a string, number, array or object.');
}

/**
 * Decodes a command's result. Returns a `QuorateError` if the store rejected the command, for example because
 * it has too many entries.
 */
function readCommandResult(bytes: Uint8Array): CommandResult | QuorateError {
  try {
    return decodeResult(bytes);
  } catch (error) {
    if (error instanceof CommandError || error instanceof WireError)
      return new QuorateError('bad-command', error.message);
    throw error;
  }
}
