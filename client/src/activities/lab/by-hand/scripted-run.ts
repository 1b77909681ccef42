import {
  assert,
  type MessageDisplayInfo,
  type NodeId,
  type Observation,
  serverInstanceName,
} from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { QuorateError } from '../../../api/error.js';
import type { Command } from '../../../api/types.js';
import { type ClusterControl, requireControl } from '../../../cluster/cluster.js';
import type { Stage } from '../../stage/stage.js';

/** A node's position in a script: `n1`, `n2` and so on. */
export type Alias = string;

export type Message = { readonly from: Alias; readonly to: Alias; readonly info: MessageDisplayInfo };

/** What one node did in response to messages, a timeout or a request. */
export type Turn<State = Observation> = {
  readonly node: Alias;
  readonly before: State;
  readonly after: State;
  readonly received: readonly Message[];
  /** The node's answers. A breakpoint holds them until the players have decided. */
  readonly sent: readonly Message[];
};

/** A kind of message, optionally with its epoch and number of entries. */
type MessageFilter = string | Partial<Pick<MessageDisplayInfo, 'kind' | 'epoch' | 'entries'>>;

/** A node may answer only after a disk write, so a turn lasts until it sends this kind or satisfies this condition. */
type TurnEnd = string | ((turn: Turn) => boolean);

/** Time for a node to verify the signatures of a message whose arrival it has already traced. */
const verificationMs = 1_000;

/** Steps the nodes of a paused run. A message that has crossed its link waits until the script delivers it. */
export class ScriptedRun {
  readonly stage: Stage;
  readonly nodes: readonly NodeId[];

  constructor(stage: Stage, nodes: readonly NodeId[]) {
    this.stage = stage;
    this.nodes = nodes;
  }

  idOf(node: Alias): NodeId {
    const id = this.nodes[Number(node.slice(1)) - 1];
    assert(id !== undefined, `there is no node ${node}`);
    return id;
  }

  /** Returns a node's state with aliases in place of ids, or undefined if the node is down. */
  observe(node: Alias): Observation | undefined {
    const state = this.stage.observe(this.idOf(node));
    return state && this.#withAliases(state);
  }

  /** Delivers each sender's oldest matching message. Links are ordered, so that sender's earlier ones are lost. */
  deliver(node: Alias, filter: MessageFilter, senders: readonly Alias[], end?: TurnEnd): Promise<Turn> {
    const id = this.idOf(node);
    const wanted = Object.entries(typeof filter === 'string' ? { kind: filter } : filter);
    // The trace reports a step later than the step resolves.
    const stepped = new Set<string>();
    const deliverFrom = async (sender: NodeId): Promise<void> => {
      const { earlier, message } = await this.stage.until(() => {
        const waiting = this.#listWaiting(id).filter(
          ({ from, message }) => from === sender && !stepped.has(message),
        );
        const found = waiting.find(({ info }) =>
          wanted.every(([key, value]) => Reflect.get(info, key) === value),
        );
        return found && { message: found.message, earlier: waiting.slice(0, waiting.indexOf(found)) };
      });
      for (const each of earlier) await this.#step({ node: id, lose: each.message });
      await this.#step({ node: id, deliver: message });
      for (const each of earlier) stepped.add(each.message);
      stepped.add(message);
    };
    return this.#record(node, end, async () => {
      for (const sender of senders) await deliverFrom(this.idOf(sender));
      await this.stage.until(() => !this.#listWaiting(id).some(({ message }) => stepped.has(message)));
    });
  }

  fireTimer(node: Alias, timer: string, end: TurnEnd): Promise<Turn> {
    return this.#record(node, end, () => this.stage.fireTimer(this.idOf(node), timer));
  }

  /** Submits requests at a node's client. Nothing else may be done meanwhile. */
  async submit(node: Alias, requests: readonly (Command | string)[], end: TurnEnd): Promise<Turn> {
    // A paused node defers requests. The run is so slow that no message or timer becomes due in this time.
    const turn = await this.#record(node, end, async () => {
      await this.stage.resume();
      for (const request of requests) this.stage.beginSubmit(this.idOf(node), request);
    });
    await this.stage.pause();
    return turn;
  }

  /** Returns a turn in which nothing reaches the node. */
  idle(node: Alias): Promise<Turn> {
    return this.#record(node);
  }

  async #step(step: Parameters<ClusterControl['step']>[0]): Promise<void> {
    const perform = () => this.stage.control((control, run) => control.step(step, run));
    try {
      await perform();
    } catch (error) {
      if (!(error instanceof QuorateError && error.code === 'not-pending')) throw error;
      await this.stage.sleep(verificationMs);
      await perform();
    }
  }

  async #record(node: Alias, end: TurnEnd = () => true, act?: () => Promise<void>): Promise<Turn> {
    const { stage } = this;
    const before = await stage.until(() => this.observe(node));
    const since = stage.status.traceCursor;
    const breakpoints = requireControl(stage.cluster).breakpoints.list();
    const type = breakpoints.some(({ breakpoint }) => breakpoint.on.event === 'send') ? 'held' : 'sent';
    await act?.();
    return stage.until(() => {
      const [after, events] = [this.observe(node), this.#listEvents(this.idOf(node), since)];
      const messages = this.#withAliases({
        received: events.flatMap((event) =>
          event.type === 'delivered' ? { from: event.from, to: node, info: event.info } : [],
        ),
        sent: events.flatMap((event) =>
          event.type === type ? { from: node, to: event.to, info: event.info } : [],
        ),
      });
      const turn = after && { node, before, after, ...messages };
      return turn && (typeof end === 'string' ? hasSent(turn, end) : end(turn)) && turn;
    });
  }

  #listWaiting(node: NodeId) {
    const events = this.#listEvents(node);
    const handled = new Set(
      events.map((event) => (event.type === 'delivered' || event.type === 'lost') && event.message),
    );
    return events.flatMap((event) => (event.type === 'arrived' && !handled.has(event.message) ? event : []));
  }

  #listEvents(node: NodeId, since = 0): readonly TraceEvent[] {
    const incarnation = this.stage.findIncarnation(node);
    return this.stage
      .events(since)
      .filter(
        (event) =>
          event.node === node && event.instance === serverInstanceName && event.incarnation === incarnation,
      );
  }

  #withAliases<Value extends object>(value: Value): Value {
    return JSON.parse(
      this.nodes.reduce((json, id, i) => json.replaceAll(id, getAlias(i)), JSON.stringify(value)),
    );
  }
}

export function getAlias(position: number): Alias {
  return `n${position + 1}`;
}

export function hasSent({ sent }: Turn<unknown>, kind: string): boolean {
  return sent.some(({ info }) => info.kind === kind);
}
