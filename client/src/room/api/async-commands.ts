import type { NodeId } from '@quorate/protocols/core';
import { describeValidationIssues } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { getAvailability } from '../../api/availability.js';
import { QuorateError } from '../../api/error.js';
import type { Room } from '../room.js';
import {
  type DocumentChange,
  type DocumentChangeKind,
  DocumentChangeSchema,
  type DoneCallback,
  isParticipant,
} from '../state/index.js';
import type { NodeAction } from '../transport/index.js';

/** How long a new run waits for crashed non-voters to restart, in real ms. They can also join it later. */
const nonVoterRestartMs = 1_000;
const pollMs = 100;

/** Converts a callback-style call into a promise that rejects with the call's `QuorateError`. */
export function promisify(call: (done: DoneCallback) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    call((error) => {
      if (error === null) resolve();
      else reject(error);
    });
  });
}

export function changeRoomDocument(room: Room, change: DocumentChange): Promise<void> {
  return promisify((done) => room.change(change, done));
}

/** Makes a change whose fields come from a script. Throws `bad-options` if they are invalid. */
export function changeWithArguments(room: Room, kind: DocumentChangeKind, fields: object): Promise<void> {
  return changeRoomDocument(room, parseArguments(DocumentChangeSchema, { kind, ...fields }));
}

/** Validates the arguments of a call. Scripts can pass values of any type. */
export function parseArguments<Output>(schema: v.GenericSchema<unknown, Output>, given: object): Output {
  const result = v.safeParse(schema, given);
  if (result.success) return result.output;
  throw new QuorateError('bad-options', `Invalid argument: ${describeValidationIssues(result.issues)}.`);
}

/** Resolves once a condition is met, or after `timeoutMs` of real time. */
export async function waitUntil({ page }: Room, isMet: () => boolean, timeoutMs: number): Promise<void> {
  for (let ms = 0; ms < timeoutMs && !isMet(); ms += pollMs)
    await new Promise<void>((resolve) => void page.scheduler.after(pollMs, resolve));
}

export function sendNodeCommand(room: Room, node: NodeId, action: NodeAction): Promise<void> {
  return promisify((done) =>
    room.commands.sendToNode(node, action, (error) =>
      done(error && new QuorateError(error.code, error.message, node)),
    ),
  );
}

/**
 * Restarts the selected nodes that have crashed while their tabs still respond. Rejects if one is
 * unreachable.
 */
export async function restartCrashedNodes(room: Room, isSelected: (node: NodeId) => boolean): Promise<void> {
  const crashed = room
    .info()
    .tabs.filter(({ id }) => isParticipant(room.document, id))
    .filter((tab) => getAvailability(tab) === 'crashed' && isSelected(tab.id));
  const restarts = await Promise.allSettled(crashed.map(({ id }) => sendNodeCommand(room, id, 'restart')));
  for (const restart of restarts) if (restart.status === 'rejected') throw restart.reason;
}

/**
 * Restarts every crashed node, so that a new run begins with all of them. Rejects only if a voter is
 * unreachable.
 */
export async function restartCrashedNodesForNewRun(room: Room, voters: readonly NodeId[]): Promise<void> {
  await Promise.all([
    restartCrashedNodes(room, (node) => voters.includes(node)),
    Promise.race([
      restartCrashedNodes(room, (node) => !voters.includes(node)).catch((error: unknown) =>
        console.warn('A crashed non-voting node could not be restarted:', error),
      ),
      new Promise<void>((resolve) => void room.page.scheduler.after(nonVoterRestartMs, resolve)),
    ]),
  ]);
}
