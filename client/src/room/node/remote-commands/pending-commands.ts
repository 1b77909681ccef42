import type { NodeId } from '@quorate/protocols/core';
import { QuorateError } from '../../../api/error.js';
import type { QuorateErrorCode } from '../../../api/types.js';
import type { Scheduler, SendOutcome } from '../../../net/index.js';
import type { DoneCallback } from '../../state/index.js';
import {
  type Deadline,
  type NodeAction,
  type RemoteCommand,
  runsInClusterTime,
} from '../../transport/index.js';

/** How long to wait for the reply to a remote command, in real ms. On a slow link, it may wait behind traces. */
function computeReplyTimeoutMs(roundTripMs: number): number {
  return Math.min(Math.max(5_000, 40 * roundTripMs), 12_000);
}
/**
 * Maximum number of commands awaiting a reply, per recipient: a tab that never replies must not block
 * commands to others.
 */
const maxPendingPerPeer = 256;
/** Maximum number of times that a command is sent. The first may only reveal the recipient's clock. */
const maxTransmissions = 3;

/** The error in the reply to a failed remote command, in its wire format. */
export type RemoteCommandError = { readonly code: QuorateErrorCode; readonly message: string };

/** Sends a command. `deadline` is when this tab stops waiting for the reply, on its monotonic clock. */
type SendCommand = (to: NodeId, id: number, command: RemoteCommand, deadline: Deadline) => SendOutcome;

type Waiting = {
  readonly to: NodeId;
  readonly transmit: () => void;
  readonly settle: (error: RemoteCommandError | null) => void;
};

/** Tracks the remote commands that this tab has sent until each one is answered or fails. */
export class PendingCommands {
  readonly #scheduler: Pick<Scheduler, 'now' | 'after'>;
  readonly #send: SendCommand;
  readonly #waiting = new Map<number, Waiting>();
  #lastId = 0;

  constructor(scheduler: Pick<Scheduler, 'now' | 'after'>, send: SendCommand) {
    this.#scheduler = scheduler;
    this.#send = send;
  }

  /** Sends a command to a linked tab. Calls `done` with its reply, or with `unreachable` if none arrives. */
  send(to: NodeId, command: RemoteCommand, done: DoneCallback, roundTripMs = 0): void {
    if ([...this.#waiting.values()].filter((command) => command.to === to).length >= maxPendingPerPeer)
      return done(
        new QuorateError('busy', 'Too many commands are waiting for a reply. Try again in a moment.'),
      );
    this.#lastId += 1;
    const id = this.#lastId;
    const settle = (error: RemoteCommandError | null): void => {
      cancel?.();
      this.#waiting.delete(id);
      done(
        error === null
          ? null
          : new QuorateError(error.code, `${describeCommand(command)} ${to}: ${error.message}`),
      );
    };
    const timeoutMs = computeReplyTimeoutMs(roundTripMs);
    const deadline = { atMs: this.#scheduler.now() + timeoutMs, timeoutMs };
    let transmissions = 0;
    const transmit = (): void => {
      transmissions += 1;
      if (transmissions > maxTransmissions) settle(unreachable('the command arrived too late'));
      else if (this.#send(to, id, command, deadline) === 'overflow')
        settle({ code: 'busy', message: 'the link to it is congested. Try again in a moment.' });
    };
    this.#waiting.set(id, { to, transmit, settle });
    // A group may reply slowly at low speed, so such commands rely on the receiving node's own timeout.
    const cancel = runsInClusterTime(command)
      ? null
      : this.#scheduler.after(timeoutMs, () => settle(unreachable('the tab did not reply')));
    transmit();
  }

  /** Sends a command again if its recipient found it expired while this tab is still waiting. */
  onExpired(from: NodeId, id: number): void {
    const waiting = this.#waiting.get(id);
    if (waiting?.to === from) waiting.transmit();
  }

  /** Handles a tab's reply to a command. */
  onReply(from: NodeId, id: number, error: RemoteCommandError | null): void {
    const waiting = this.#waiting.get(id);
    if (waiting?.to === from) waiting.settle(error);
  }

  /** Fails the pending commands to a tab whose link has gone down. */
  linkLost(peer: NodeId): void {
    for (const { to, settle } of [...this.#waiting.values()])
      if (to === peer) settle(unreachable('its link is down'));
  }
}

function describeCommand(command: RemoteCommand): string {
  if (command.type === 'node') return `${nameOf(command.action)} at`;
  return `${command.type === 'change' ? command.change.kind : command.type} sent to`;
}

function nameOf(action: NodeAction): string {
  return typeof action === 'string' ? action : action.kind;
}

function unreachable(reason: string): RemoteCommandError {
  return { code: 'unreachable', message: `${reason}.` };
}
