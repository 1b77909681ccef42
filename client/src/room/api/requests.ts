import type { ProtocolKind, RunId } from '@quorate/protocols/core';
import { type Submission, submissionSchema } from '@quorate/protocols/custom';
import { findManifest } from '@quorate/protocols/manifest';
import { QuorateError } from '../../api/error.js';
import {
  type EncodedRequest,
  encodeBroadcast,
  encodeProposal,
  encodeSubmission,
  NodeClient,
  type RequestTarget,
} from '../../api/node-client.js';
import type { Command, Json } from '../../api/types.js';
import { requireProtocol } from '../../api/validation.js';
import { findLeader } from '../observation/index.js';
import type { Room } from '../room.js';
import { nodeRunsServer, type RunEntry } from '../state/index.js';
import { parseArguments, promisify, sendNodeCommand } from './async-commands.js';
import type { RoomApiPreconditions } from './preconditions.js';

/** How long a client relies on the leader alone, in real ms. A command takes five seconds at the default speed. */
const leaderOnlyMs = 8_000;

/** Sends client requests through this tab's node, or makes another tab's node send them. */
export class RoomRequests extends NodeClient {
  readonly #preconditions: RoomApiPreconditions;

  constructor(preconditions: RoomApiPreconditions) {
    const sender = new LeaderFirstSender();
    super(() => getOwnTarget(preconditions.requireRoom(), sender));
    this.#preconditions = preconditions;
  }

  submitAt(node: string, command: Command, runId?: string): Promise<void> {
    return this.#sendAt(node, (kind) => encodeSubmission(kind, command), runId);
  }

  broadcastAt(node: string, value: Json, runId?: string): Promise<void> {
    return this.#sendAt(node, (kind) => encodeBroadcast(kind, node, value), runId);
  }

  proposeAt(node: string, value: Json, runId?: string): Promise<void> {
    return this.#sendAt(node, (kind) => encodeProposal(kind, value), runId);
  }

  /** Makes any node send a request, and resolves once that node has the result. */
  async #sendAt(node: string, encode: (kind: ProtocolKind) => EncodedRequest, runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
    const { kind, operation } = encode(requireProtocol(run.protocol).kind);
    const action = { kind, operation: new Uint8Array(operation) };
    await sendNodeCommand(room, node, { kind: 'control', run: run.id, action });
  }

  async offerCode(given: Submission): Promise<void> {
    const room = this.#preconditions.requireRoom();
    const submission = parseArguments<Submission>(submissionSchema, given);
    await promisify((done) => room.commands.offer(submission, done));
  }
}

/** Returns this tab's node as the target of a request. Throws if it is not running. */
function getOwnTarget(room: Room, sender: LeaderFirstSender): RequestTarget {
  const { run, nodeHandle: handle } = room;
  if (handle === null)
    throw new QuorateError('watching', 'This page is only an observer. Join the room to submit commands.');
  if (run === null) throw noRunError(room);
  // A command that a lesson's script does not expect would make its text untrue.
  if (room.document?.lesson && !room.isSigner && room.document.lesson.by !== room.self)
    throw new QuorateError('not-allowed', 'Students cannot submit during a lesson.');
  if (!handle.alive)
    throw new QuorateError('crashed', 'This node has crashed. Restart it first: quorate.restart().');
  return {
    node: room.self,
    run: run.id,
    protocolKind: requireProtocol(run.protocol).kind,
    wallMs: () => room.page.wallMs(),
    send: ({ kind, operation }) =>
      new Promise((resolve) =>
        sender.send(room, run, (onAnswer) =>
          handle.request(run.id, kind, operation, (outcome) => {
            onAnswer();
            resolve(outcome);
          }),
        ),
      ),
  };
}

/** Returns the error that explains why this tab's node is in no run. */
function noRunError({ runInView }: Room): QuorateError {
  return runInView === null
    ? new QuorateError('not-running', 'No protocol is running. The host can start one.')
    : new QuorateError('watching', 'This tab is in no group and can only observe.');
}

type LeaderFirstAttempt = {
  /** The requests that wait for the tunnel to the leader, or null once they have been sent. */
  held: (() => void)[] | null;
  /** Sends any held requests, and connects to all servers. */
  readonly finish: () => void;
};

/**
 * Connects a client to the servers when it sends its first request of a run. In a large room, the request waits for a
 * tunnel to the leader, whose answer would otherwise be lost. The other tunnels wait for that answer, because their
 * handshakes cost more than the command does.
 */
class LeaderFirstSender {
  #run: RunId | null = null;
  #attempt: LeaderFirstAttempt | null = null;

  /** Calls `request`, in the order of these calls. It must call `onAnswer` once it has an outcome. */
  send(room: Room, run: RunEntry, request: (onAnswer: () => void) => void): void {
    if (run.id !== this.#run) this.#begin(room, run);
    const attempt = this.#attempt;
    if (attempt === null) room.links.ensureServerLinks();
    const send = (): void => request(() => attempt?.finish());
    if (attempt?.held) attempt.held.push(send);
    else send();
  }

  #begin(room: Room, run: RunEntry): void {
    const { self, links, reachability, page } = room;
    this.#run = run.id;
    this.#attempt?.finish();
    // At full speed, the answer is too quick to postpone anything, and a leader is replaced well within `leaderOnlyMs`.
    const leader =
      reachability.isLargeRoom && run.speed < 1 && !nodeRunsServer(run, self)
        ? findLeader(room.nodes.read(run.id))
        : null;
    // A PBFT client needs the replies of several replicas.
    if (leader === null || findManifest(run.protocol)?.faultModel.maxByzantineNodes !== undefined) return;
    const sendHeld = (): void => {
      for (const send of attempt.held ?? []) send();
      attempt.held = null;
    };
    let release: (() => void) | undefined;
    const finish = (): void => {
      if (this.#attempt !== attempt) return;
      this.#attempt = null;
      links.ensureServerLinks();
      sendHeld();
      release?.();
    };
    const attempt: LeaderFirstAttempt = { held: [], finish };
    this.#attempt = attempt;
    page.scheduler.after(leaderOnlyMs, finish);
    links.withLink(
      leader,
      (done) => {
        release = () => done(null);
        if (this.#attempt === attempt) sendHeld();
        else release();
      },
      finish,
      true,
    );
  }
}
