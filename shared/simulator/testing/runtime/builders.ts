import { chooseSessionId, encodeEnvelope } from '@quorate/protocols/commands';
import type { AnyProtocol, NodeId, Process, Signed } from '@quorate/protocols/core';
import type { Crypto } from '@quorate/runtime';
import { encodeOperation } from '@quorate/runtime/store';
import type { Scheduler } from '@quorate/runtime/util';
import { encodeFrame, type Frame } from '@quorate/runtime/wire';
import type { ToyEffect, ToyMessage, ToySignedStatement } from './toy-protocol.js';

export const harnessRunId = 'run1';
/** The session in which `encodePut` writes. */
export const harnessSession = chooseSessionId(1, 1);

/** Encodes the log command with which a client writes a value. */
export function encodePut(path: string, value: unknown, sequence = 1, client = 'client'): Uint8Array {
  const operation = encodeOperation({ op: 'put', path, value });
  return encodeEnvelope({
    client,
    session: harnessSession,
    sequence,
    firstUnanswered: sequence,
    operation,
  });
}

/** A log command for tests that need one and do not look at its effect.  */
export const anyCommand = encodeEnvelope({
  client: 'other',
  session: chooseSessionId(1, 2),
  sequence: 1,
  firstUnanswered: 1,
  operation: encodeOperation({ op: 'get', path: '/any' }),
});

/** Returns an effect that commits a no-op at each index. */
export function commitNoOps(...indexes: readonly number[]): ToyEffect {
  return { type: 'commit', entries: indexes.map((index) => ({ index, epoch: 1, command: null })) };
}

/** Returns an effect that commits the commands at indexes 1, 2 and so on. */
export function commitCommands(commands: readonly Uint8Array[]): ToyEffect {
  return { type: 'commit', entries: commands.map((command, i) => ({ index: i + 1, epoch: 1, command })) };
}

/** Returns an effect that sends a text, once the write `after` is durable if that is given. */
export function sendText(to: NodeId, text: string, after?: number): ToyEffect {
  return { type: 'send', to, message: { type: 'say', text }, ...(after !== undefined && { after }) };
}

export function sendSnapshot(to: NodeId, message: ToyMessage = snapshotAnnouncement): ToyEffect {
  return { type: 'sendSnapshot', to, message };
}

export const snapshotAnnouncement = { type: 'say', text: 'a snapshot' } as const;

/** Returns a statement of the toy protocol that has not been signed yet. */
export function createStatement(
  signer: NodeId,
  text: string,
  inner: Signed<ToySignedStatement> | null = null,
): Signed<ToySignedStatement> {
  return { signer, instance: 'server', statement: 'claim', body: { text, inner }, signature: null };
}

/**
 * Encodes a message frame for a test to inject. `message` is the sender's sequence number for the message.
 */
export function encodeTestMessageFrame(
  body: unknown,
  to = 'server',
  run = harnessRunId,
  message = 1,
): Uint8Array {
  return encodeFrame({
    kind: 'message',
    run,
    from: to,
    to,
    message,
    incarnation: 1,
    clock: 0,
    body,
  });
}

export type SnapshotChunkFields = Partial<Extract<Frame, { kind: 'snapshotChunk' }>>;

/** Encodes a chunk of a snapshot transfer. By default it holds a whole snapshot of one byte. */
export function encodeSnapshotChunk(fields: SnapshotChunkFields = {}): Uint8Array {
  return encodeFrame({
    kind: 'snapshotChunk',
    run: harnessRunId,
    to: 'server',
    transfer: 1,
    offset: 0,
    total: 1,
    data: Uint8Array.of(1),
    announcement: snapshotAnnouncement,
    ...fields,
  });
}

/**
 * Synchronous test crypto whose signature is the signer's name and the signed bytes, so that any change is
 * detected.
 */
export function createFakeCrypto(self: NodeId): Crypto {
  const signatureOf = (signer: NodeId, bytes: Uint8Array): string => `${signer}:${bytes.join()}`;
  const encode = (text: string): Uint8Array => Uint8Array.from(text, (letter) => letter.charCodeAt(0));
  const decode = (bytes: Uint8Array): string =>
    Array.from(bytes, (code) => String.fromCharCode(code)).join('');
  return {
    sign: (bytes, done) => done(encode(signatureOf(self, bytes))),
    verify: (signer, bytes, signature, done) => done(decode(signature) === signatureOf(signer, bytes)),
  };
}

/**
 * Returns a `crypto` option for the harness. A node's first calls take the given times, so that they can
 * complete out of order, and all later calls take `laterMs`.
 */
export function slowCrypto(firstDelaysMs: readonly number[], laterMs = 1) {
  return (node: NodeId, scheduler: Scheduler): Crypto => {
    const { sign, verify } = createFakeCrypto(node);
    let calls = 0;
    const delay = (call: () => void): void =>
      void scheduler.schedule(firstDelaysMs[calls++] ?? laterMs, call);
    return {
      sign: (...args) => delay(() => sign(...args)),
      verify: (...args) => delay(() => verify(...args)),
    };
  };
}

type AnyProcess = Process<unknown, unknown, unknown>;

/**
 * Returns a copy of the protocol in which some functions of its server or client are replaced. Tests use it
 * to inject a bug or to observe the protocol.
 */
export function withPatchedProtocolRole<Patched extends AnyProtocol>(
  protocol: Patched,
  name: 'server' | 'client',
  change: (process: AnyProcess) => Partial<AnyProcess>,
): Patched {
  const instance = protocol.instances[name];
  if (instance === undefined) throw new RangeError(`${protocol.name} has no ${name}`);
  const process = { ...instance.process, ...change(instance.process) };
  return { ...protocol, instances: { ...protocol.instances, [name]: { ...instance, process } } };
}

/**
 * PBFT options with small limits, so that a test reaches checkpoints, the high watermark and view changes
 * within a few hundred steps.
 */
export const smallPbftOptions = {
  checkpointInterval: 4,
  window: 8,
  requestsPerBatchMax: 4,
  oneEntryPerCommand: false,
  viewTimeoutMs: 200,
  viewTimeoutMaxMs: 800,
  statusMs: 50,
  retryMinMs: 100,
  retryMaxMs: 500,
} as const;
