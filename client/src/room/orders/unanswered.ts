import type { NodeId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import type { QuorateErrorCode } from '../../api/types.js';
import type { Scheduler, SendOutcome } from '../../mesh/index.js';
import { type Order, type OrderAction, takesItsTime } from '../news/order.js';
import type { Done } from '../tools/done.js';

/** A node that has not answered an order by then will not. Real ms. */
const answerWithinMs = 5_000;
/** Maximum number of commands awaiting a reply, per recipient: a tab that never replies must not block commands to others. */
const ordersMax = 256;

/** Why an order was not carried out, as it travels. */
export type OrderError = { readonly code: QuorateErrorCode; readonly message: string };

/** The orders that this tab has given to others: each is answered, or given up. */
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

  /** Orders `to`, which is linked, to do something; answers with what it says, or `unreachable` when no answer comes. */
  give(to: NodeId, order: Order, done: Done): void {
    if ([...this.#waiting.values()].filter((order) => order.to === to).length >= ordersMax)
      return done(new QuorateError('busy', 'Too many orders wait for an answer. Try again in a moment.'));
    this.#lastId += 1;
    const id = this.#lastId;
    const settle = (error: OrderError | null): void => {
      cancel?.();
      this.#waiting.delete(id);
      done(error === null ? null : new QuorateError(error.code, `${whatOf(order)} ${to}: ${error.message}`));
    };
    this.#waiting.set(id, { to, settle });
    // A group may answer slowly, at its own pace. The node that was asked gives up in time.
    const cancel = takesItsTime(order)
      ? null
      : this.#scheduler.after(answerWithinMs, () => settle(unreachable('the tab did not answer')));
    if (this.#send(to, id, order) === 'overflow')
      settle({ code: 'busy', message: 'the link to it is congested. Try again in a moment.' });
  }

  /** A tab has said what came of an order. */
  answer(from: NodeId, id: number, error: OrderError | null): void {
    const waiting = this.#waiting.get(id);
    if (waiting?.to === from) waiting.settle(error);
  }

  /** The link to a tab is gone: its orders won't be answered. */
  linkLost(peer: NodeId): void {
    for (const { to, settle } of [...this.#waiting.values()])
      if (to === peer) settle(unreachable('its link is down'));
  }
}

function whatOf(order: Order): string {
  if (order.type === 'node') return `${nameOf(order.action)} at`;
  return `${order.type === 'change' ? order.change.kind : 'answer'}, asked of`;
}

function nameOf(action: OrderAction): string {
  return typeof action === 'string' ? action : action.kind;
}

function unreachable(why: string): OrderError {
  return { code: 'unreachable', message: `${why}.` };
}
