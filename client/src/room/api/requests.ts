import { type BroadcastId, type ProtocolKind, serverInstanceName } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import { decodeBroadcastReply } from '@quorate/shared/protocols/common/broadcast';
import { decodeDecision } from '@quorate/shared/protocols/paxos';
import type { InputRecording } from '@quorate/shared/runtime';
import { encodeChatCommand, encodeOperation, isJson, isReadCommand } from '@quorate/shared/store';
import { maxPayloadPreviewLength } from '@quorate/shared/trace';
import { decodePayloadForDisplay, encodeValue } from '@quorate/shared/wire';
import { QuorateError } from '../../api/error.js';
import type {
  ChosenValue,
  Command,
  CommandResult,
  Json,
  QuorateApi,
  WatchEvent,
  WatchOptions,
} from '../../api/types.js';
import type { FetchInputsOutcome, NodeHandle, RequestOutcome } from '../../node/index.js';
import { listActiveRuns, type RunEntry } from '../document/document.js';
import { toResultBytesOrError } from '../remote-commands/failures.js';
import type { Room } from '../room.js';
import { encodeCommandOrThrow, getBroadcastIdFromResult, readCommandResult } from './checks.js';
import { OperationHistory, toCheckableCommand } from './history.js';
import type { RoomApiPreconditions } from './room-access.js';
import { sendNodeCommand } from './when-done.js';

/** The hint to show, by protocol kind, when a script calls a method that the protocol does not support. */
const wrongKindHints: { readonly [kind in ProtocolKind]: string } = {
  log: 'This protocol replicates a log: use quorate.submit.',
  broadcast: 'This protocol has no store: use quorate.broadcast.',
  decision: 'This protocol chooses a single value: use quorate.propose.',
};

/** Returns the error for a script that passes a value that is not JSON. */
function notJsonError(): QuorateError {
  return new QuorateError('bad-command', 'Pass a JSON value: a string, number, array or object.');
}

type RequestTarget = { readonly room: Room; readonly run: RunEntry; readonly handle: NodeHandle };

/** Sends a request to the cluster through this tab's node. Resolves to the result or an error. */
async function sendRequest(
  { room, run, handle }: RequestTarget,
  kind: 'propose' | 'read',
  operation: Uint8Array,
): Promise<Uint8Array | QuorateError> {
  room.links.ensureServerLinks();
  return toResultBytesOrError(
    await new Promise<RequestOutcome>((done) => handle.request(run.id, kind, operation, done)),
  );
}

/** Sends client requests through this tab's node, and records them for the linearizability checker. */
export class RoomRequests {
  readonly #access: RoomApiPreconditions;
  #history: OperationHistory | null = null;

  constructor(access: RoomApiPreconditions) {
    this.#access = access;
  }

  /** Discards the operation history, which belongs to the previous room. */
  clearHistory(): void {
    this.#history = null;
  }

  async submit(command: Command): Promise<CommandResult> {
    const operation = encodeCommandOrThrow(() => encodeOperation(command));
    const target = this.#target('log');
    const { room, run } = target;
    if (this.#history?.run !== run.id)
      this.#history = new OperationHistory(room.self, run.id, () => room.page.wallMs());
    const plain = toCheckableCommand(command);
    const complete = plain === null ? undefined : this.#history.invoke(plain);
    const kind = isReadCommand(command) ? 'read' : 'propose';
    const answer = await sendRequest(target, kind, operation);
    if (answer instanceof QuorateError) {
      const isUnknown = answer.code !== 'busy' && answer.code !== 'too-large';
      complete?.(isUnknown ? 'unknown' : 'not-taken');
      const outcome = isUnknown ? ` The outcome of ${command.op} ${command.path} is unknown.` : '';
      throw new QuorateError(answer.code, answer.message + outcome);
    }
    const result = readCommandResult(answer);
    complete?.(result instanceof QuorateError ? 'unknown' : result);
    if (result instanceof QuorateError) throw result;
    return result;
  }

  async openSession(): Promise<void> {
    const answer = await sendRequest(this.#target('log'), 'propose', new Uint8Array());
    if (answer instanceof QuorateError) throw answer;
  }

  async submitAt(node: string, command: Command, runId?: string): Promise<void> {
    const operation = encodeCommandOrThrow(() => encodeOperation(command));
    const { room, run } = this.#access.requireRunControl(runId);
    const kind = findManifest(run.protocol)?.kind ?? 'log';
    if (kind !== 'log') throw new QuorateError('unsupported', wrongKindHints[kind]);
    const action = {
      kind: isReadCommand(command) ? ('read' as const) : ('propose' as const),
      operation: new Uint8Array(operation),
    };
    await sendNodeCommand(room, node, { kind: 'control', run: run.id, action });
  }

  async watch(
    path: string,
    onChange: (event: WatchEvent) => void,
    { of = 'value', sessionMs }: WatchOptions = {},
  ): Promise<CommandResult> {
    if (typeof onChange !== 'function')
      throw new QuorateError('bad-command', 'Pass a callback: quorate.watch(path, callback).');
    const { run, handle } = this.#target('log');
    const command = { op: 'watch', path, of } as const;
    const result = await this.submit(sessionMs === undefined ? command : { ...command, sessionMs });
    const notify = async (index: number | null): Promise<void> => {
      // Yield first, so that an error in the script cannot affect the node.
      await undefined;
      onChange({ path: result.path, of, index });
    };
    if ('index' in result) handle.watches.add(run.id, result.index, (index) => void notify(index));
    return result;
  }

  async broadcast(value: Json): Promise<BroadcastId> {
    if (!isJson(value)) throw notJsonError();
    const target = this.#target('log', 'broadcast');
    const { room, run } = target;
    const isLog = findManifest(run.protocol)?.kind === 'log';
    const payload = isLog
      ? encodeCommandOrThrow(() => encodeChatCommand(room.self, value))
      : encodeValue(value);
    const answer = await sendRequest(target, 'propose', payload);
    if (answer instanceof QuorateError) throw answer;
    return isLog
      ? getBroadcastIdFromResult(room.self, readCommandResult(answer))
      : decodeBroadcastReply(answer);
  }

  async propose(value: Json): Promise<ChosenValue> {
    if (!isJson(value)) throw notJsonError();
    const answer = await sendRequest(this.#target('decision'), 'propose', encodeValue(value));
    if (answer instanceof QuorateError) throw answer;
    const { by, payload } = decodeDecision(answer);
    return { value: decodePayloadForDisplay(payload, maxPayloadPreviewLength) as Json, by };
  }

  /** Returns the room, run and node for a request. Throws if the protocol's kind is not in `kinds`. */
  #target(...kinds: readonly ProtocolKind[]): RequestTarget {
    const room = this.#access.requireRoom();
    const { run, nodeHandle: handle } = room;
    if (handle === null)
      throw new QuorateError('watching', 'This page is only an observer. Join the room to submit commands.');
    if (run === null) throw noRunError(room);
    if (!handle.alive)
      throw new QuorateError('crashed', 'This node has crashed. Restart it first: quorate.restart().');
    const kind = findManifest(run.protocol)?.kind ?? 'log';
    if (!kinds.includes(kind)) throw new QuorateError('unsupported', wrongKindHints[kind]);
    return { room, run, handle };
  }

  history(): ReturnType<QuorateApi['history']> {
    return this.#history?.lines() ?? [];
  }

  async inputs(instance: string = serverInstanceName): Promise<InputRecording> {
    const room = this.#access.requireRoom();
    const { nodeHandle: handle, run } = room;
    if (handle === null) throw new QuorateError('watching', 'This page is only an observer and has no node.');
    if (run === null) throw noRunError(room);
    const recording = await new Promise<FetchInputsOutcome>((done) => handle.inputs(run.id, instance, done));
    if (recording === 'crashed')
      throw new QuorateError('crashed', 'This node has crashed, and its recorded inputs were lost.');
    if (recording === null)
      throw new QuorateError(
        'not-running',
        `This node runs no ${instance} instance: it is not a voter, or there is no such instance.`,
      );
    return recording;
  }
}

/** Returns the error that explains why this tab's node is in no run. */
function noRunError({ document }: Room): QuorateError {
  return listActiveRuns(document).length === 0
    ? new QuorateError('not-running', 'No protocol is running. The host can start one.')
    : new QuorateError('watching', 'This tab is in no group and can only observe.');
}
