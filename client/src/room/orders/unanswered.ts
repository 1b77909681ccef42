import type { NodeId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import type { QuorateErrorCode } from '../../api/types.js';
import type { Scheduler, SendOutcome } from '../../mesh/index.js';
import { type Order, type OrderAction, takesItsTime } from '../news/order.js';
import type { Done } from '../tools/done.js';

/** How long to wait for the reply to a remote command, in real ms. */
const answerWithinMs = 5_000;
/** Maximum number of commands awaiting a reply, per recipient: a tab that never replies must not block commands to others. */
const ordersMax = 256;

/** The error in the reply to a failed remote command, in its wire format. */
export type OrderError = { readonly code: QuorateErrorCode; readonly message: string };

/** Tracks the remote commands that this tab has sent until each one is answered or fails. */
export class Unanswered {
  readonly #scheduler: Pick<Scheduler, 'after'>;
  readonly #send: (to: NodeId, id: number, order: Order) => SendOutcome;
  readonly #waiting = new Map<
    number,
    { readonly to: NodeId; readonly settle: (error: OrderError | null) => void }
  >();
  #lastId = 0;

  constructor(
    scheduler: Pick<Scheduler, 'after'>,
    send: (to: NodeId, id: number, order: Order) => SendOutcome,
  ) {
    this.#scheduler = scheduler;
    this.#send = send;
  }

  /** Sends a command to a linked tab. Calls `done` with its reply, or with `unreachable` if none arrives. */
  give(to: NodeId, order: Order, done: Done): void {
    if ([...this.#waiting.values()].filter((order) => order.to === to).length >= ordersMax)
      return done(new QuorateError('busy', 'Too many commands are waiting for a reply. Try again in a moment.'));
    this.#lastId += 1;
    const id = this.#lastId;
    const settle = (error: OrderError | null): void => {
      cancel?.();
      this.#waiting.delete(id);
      done(error === null ? null : new QuorateError(error.code, `${whatOf(order)} ${to}: ${error.message}`));
    };
    this.#waiting.set(id, { to, settle });
    // A group may reply slowly at low speed, so such commands rely on the receiving node's own timeout.
    const cancel = takesItsTime(order)
      ? null
      : this.#scheduler.after(answerWithinMs, () => settle(unreachable('the tab did not reply')));
    if (this.#send(to, id, order) === 'overflow')
      settle({ code: 'busy', message: 'the link to it is congested. Try again in a moment.' });
  }

  /** Handles a tab's reply to a command. */
  answer(from: NodeId, id: number, error: OrderError | null): void {
    const waiting = this.#waiting.get(id);
    if (waiting?.to === from) waiting.settle(error);
  }

  /** Fails the pending commands to a tab whose link has gone down. */
  linkLost(peer: NodeId): void {
    for (const { to, settle } of [...this.#waiting.values()])
      if (to === peer) settle(unreachable('its link is down'));
  }
}

function whatOf(order: Order): string {
  if (order.type === 'node') return `${nameOf(order.action)} at`;
  return `${order.type === 'change' ? order.change.kind : 'answer'} sent to`;
}

function nameOf(action: OrderAction): string {
  return typeof action === 'string' ? action : action.kind;
}

function unreachable(why: string): OrderError {
  return { code: 'unreachable', message: `${why}.` };
}
