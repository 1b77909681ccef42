import type { NodeId, RunId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import type { Scheduler, SendOutcome } from '../../mesh/index.js';
import type { Lab, LabOutcome } from '../../node/index.js';
import type { Change } from '../document/changes.js';
import type { Answer } from '../document/question.js';
import {
  changeRefusal,
  labRefusal,
  lieRefusal,
  notTheHost,
  orderRefusal,
  roleOf,
} from '../document/rights.js';
import type { SharedDocument } from '../document/shared-document.js';
import { crashedByButton } from '../lab/lab-plane.js';
import type { SystemMessage } from '../news/messages.js';
import { isLieOrder, type LieOrder, type Order, type OrderAction } from '../news/order.js';
import type { SystemPlane } from '../news/system-plane.js';
import type { RoomLinks } from '../tabs/room-links.js';
import type { Roster } from '../tabs/roster.js';
import type { Done } from '../tools/done.js';
import { resultOf } from './failures.js';
import { Unanswered } from './unanswered.js';

const stepSentences = {
  crashed: 'This node has crashed.',
  'not-paused': 'The run is not paused. Pause it first.',
  'nothing-waits': 'That message or timer is no longer pending at the node.',
  'not-first': 'An earlier message from the same sender must be delivered first, because channels are FIFO.',
} as const;
/** Maximum number of commands in progress per sending tab. */
const underWayMax = 64;
/** The interval, in real ms, for resending a reply that a full link has refused. */
const replyRetryMs = 250;

export type OrdersContext = {
  readonly self: NodeId;
  readonly scheduler: Pick<Scheduler, 'after'>;
  readonly document: SharedDocument;
  readonly plane: Pick<SystemPlane, 'send'>;
  readonly links: Pick<RoomLinks, 'isHere' | 'withLink' | 'askServers'>;
  readonly roster: Pick<Roster, 'get'>;
  /** This tab's node, or null if the page only observes. */
  readonly lab: Lab | null;
  /** Executes a command about this node's Byzantine behaviour, from this tab or another. */
  readonly lie: (by: NodeId, order: LieOrder, done: Done) => void;
  /** Handles an answer to the poll that this tab opened. */
  readonly take: (from: NodeId, answer: Answer, done: Done) => void;
  /** Returns the run that this tab takes part in, or null if there is none. */
  readonly run: () => RunId | null;
  /** Called after the node has been restarted. */
  readonly onRestart: () => void;
};

type Received = Extract<SystemMessage, { type: 'order' | 'ordered' }>;

/**
 * Sends remote commands to other tabs and executes theirs. The link authenticates the sender. Permissions are
 * checked before a command is sent, and again by the tab that executes it.
 */
export class Orders {
  readonly #context: OrdersContext;
  readonly #unanswered: Unanswered;
  /** Number of commands in progress, by sender. Senders with none have no entry. */
  readonly #underWay = new Map<NodeId, number>();

  constructor(context: OrdersContext) {
    this.#context = context;
    this.#unanswered = new Unanswered(context.scheduler, (to, id, order) => {
      // Send the document first. In a large room, broadcasts take other routes than commands and may arrive
      // later.
      const document = context.document.version?.signed ?? null;
      context.plane.send(to, { type: 'news', document, tabs: [], wantsBack: false });
      return context.plane.send(to, { type: 'order', id, order });
    });
  }

  /**
   * Changes the room document. The host and co-hosts sign it themselves; other permitted tabs ask one of them
   * to.
   */
  change(change: Change, done: Done): void {
    const { self, document, links, lab } = this.#context;
    const { version } = document;
    const refusal = changeRefusal(version, self, change);
    if (refusal !== null || version === null) return done(notTheHost(refusal ?? 'not-host'));
    if (lab === null) return done(new QuorateError('watching', 'This page is only an observer.'));
    if (roleOf(version, self) !== 'student') return document.change(change, self, done);
    const decider = [version.document.host, ...version.charter.coHosts].find((id) => links.isHere(id));
    if (decider === undefined)
      return done(new QuorateError('unreachable', 'Neither the host nor a co-host is present to sign this change.'));
    this.#give(decider, { type: 'change', change }, (error) => {
      // The new version arrived before the reply and may still be being verified.
      if (error === null) document.settled(() => done(null));
      else done(error);
    });
  }

  /** Performs an action on a node, either this tab's or another's, if this tab is permitted to. */
  order(node: NodeId, action: OrderAction, done: Done): void {
    const { self, links, roster } = this.#context;
    const refusal = this.#refusal(self, node, action);
    if (refusal !== null) return done(refusal);
    if (node === self) return this.#obey(self, action, done);
    if (roster.get(node) === undefined)
      return done(new QuorateError('unknown-node', `There is no tab ${node} in this room.`));
    if (!links.isHere(node))
      return done(new QuorateError('unreachable', `${node} is not present. If its tab is closed, open it again.`));
    this.#give(node, { type: 'node', action }, done);
  }

  /** Sends a poll answer to the tab that opened the poll. */
  answer(to: NodeId, answer: Answer, done: Done): void {
    if (this.#context.links.isHere(to)) return this.#give(to, { type: 'answer', answer }, done);
    done(new QuorateError('unreachable', 'The tab that opened the poll is not connected.'));
  }

  /** Handles a command from a linked tab, or its reply to one of this tab's commands. */
  receive(from: NodeId, message: Received): void {
    if (message.type === 'ordered') return this.#unanswered.answer(from, message.id, message.error);
    const { plane, scheduler } = this.#context;
    const reply = (error: QuorateError | null): SendOutcome =>
      plane.send(from, {
        type: 'ordered',
        id: message.id,
        error: error === null ? null : { code: error.code, message: error.message.slice(0, 512) },
      });
    if ((this.#underWay.get(from) ?? 0) >= underWayMax) {
      reply(new QuorateError('busy', 'This tab has too many commands in progress. Try again.'));
      return;
    }
    this.#countUnderWay(from, 1);
    // Some commands have no timeout at their sender, so the reply is retried until the link accepts it or goes down.
    const carriedOut: Done = (error) => {
      if (reply(error) === 'overflow') scheduler.after(replyRetryMs, () => carriedOut(error));
      else this.#countUnderWay(from, -1);
    };
    // The version that grants the permission or starts the run may have just arrived and still be being
    // verified.
    this.#context.document.settled(() => this.#carryOut(from, message.order, carriedOut));
  }

  /** Fails the pending commands to a tab whose link has gone down. */
  linkLost(peer: NodeId): void {
    this.#unanswered.linkLost(peer);
  }

  #countUnderWay(sender: NodeId, delta: number): void {
    const count = (this.#underWay.get(sender) ?? 0) + delta;
    if (count === 0) this.#underWay.delete(sender);
    else this.#underWay.set(sender, count);
  }

  #give(to: NodeId, order: Order, done: Done): void {
    this.#context.links.withLink(to, (answered) => this.#unanswered.give(to, order, answered), done);
  }

  #carryOut(from: NodeId, order: Order, done: Done): void {
    const { self, document } = this.#context;
    if (order.type === 'change') return document.change(order.change, from, done);
    if (order.type === 'answer') return this.#context.take(from, order.answer, done);
    const { action } = order;
    const refusal = this.#refusal(from, self, action);
    if (refusal !== null) done(refusal);
    else this.#obey(from, action, done);
  }

  #refusal(by: NodeId, target: NodeId, action: OrderAction): QuorateError | null {
    const { version } = this.#context.document;
    // Any server may register its own collusion. `ByzantineController` checks the sender against the run.
    if (isLieOrder(action) && action.kind === 'collude') return null;
    // Only the host and co-hosts may submit commands as another node or make it Byzantine.
    const code =
      isLieOrder(action) || isCommand(action)
        ? lieRefusal(version, by, target)
        : typeof action === 'string'
          ? orderRefusal(version, by, target)
          : labRefusal(version, by);
    if (code === null) return null;
    const what = wordOf(action);
    const why =
      code === 'question-stands'
        ? 'A poll is in progress. Wait until its outcome is revealed.'
        : by === target
          ? `The host does not allow students to ${what} their own node.`
          : `Only the host and co-hosts can ${what} another tab's node.`;
    return new QuorateError(code, why);
  }

  #obey(by: NodeId, action: OrderAction, done: Done): void {
    const { lab, links, lie, run, onRestart } = this.#context;
    if (lab === null) return done(new QuorateError('watching', 'This page is only an observer and has no node.'));
    if (isLieOrder(action)) return lie(by, action, done);
    if (typeof action === 'object' && action.kind === 'control') {
      links.askServers();
      const { run: asked, action: request } = action;
      const answered = (answer: LabOutcome): void => {
        const result = resultOf(answer);
        done(result instanceof QuorateError ? result : null);
      };
      return 'operation' in request
        ? lab.request(asked, request.kind, request.operation, answered)
        : lab.control(asked, request, answered);
    }
    if (typeof action === 'object')
      return lab.step(run() ?? '', action, (code) =>
        done(code === null ? null : new QuorateError(code, stepSentences[code])),
      );
    if (action === 'crash') lab.crash(crashedByButton);
    else if (!lab.alive) {
      lab.restart();
      onRestart();
    }
    done(null);
  }
}

function isCommand(action: OrderAction): boolean {
  return typeof action === 'object' && action.kind === 'control' && 'operation' in action.action;
}

/** Returns the verb phrase that describes an action in a permission error. */
function wordOf(action: OrderAction): string {
  if (typeof action === 'string') return action;
  if (isLieOrder(action)) return action.kind === 'reveal' ? 'reveal' : 'set Byzantine behaviour on';
  return action.kind === 'control' ? 'send requests through' : 'step';
}
