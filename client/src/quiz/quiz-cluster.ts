import { assert, type Effect, type NodeId, type Protocol } from '@quorate/shared/core';
import type { DriverAction } from '@quorate/shared/scenario';
import { VirtualDriver } from '@quorate/shared/sim';
import type { Json } from '@quorate/shared/store';

/** The id of the node whose role the learner plays in the quiz. */
export const learnerNodeId: NodeId = 'n1';
const nodes = 5;
/** Time allowed for the nodes to open their disks and links. */
const openWithinMs = 100;
const maxSettleMs = 1_000;

/**
 * A message delivered to the learner's node, the node's state just before it, and the protocol's real answer.
 */
export type CapturedMessage<Message, Snapshot> = {
  readonly from: NodeId;
  readonly message: Message;
  readonly stateBefore: Snapshot;
  readonly answer: 'yes' | 'no';
};

type Delivered<Message, Snapshot> = Omit<CapturedMessage<Message, Snapshot>, 'answer'> & {
  readonly effects: readonly Effect<Message>[];
};

/** A cluster of five production nodes in virtual time, which quiz scenarios drive step by step. */
export class QuizCluster<
  State extends { readonly self: NodeId },
  Message extends { readonly type: string },
  Snapshot,
> {
  protected readonly driver: VirtualDriver;
  readonly #protocol: Protocol<State, unknown, Message, unknown>;
  #nodes: readonly NodeId[] = [];
  /** The deliveries captured so far, or null while not capturing. */
  #delivered: Delivered<Message, Snapshot>[] | null = null;

  /** `snapshot` extracts the part of the learner's node's state that is captured with each message. */
  constructor(protocol: Protocol<State, unknown, Message, unknown>, snapshot: (state: State) => Snapshot) {
    const { server } = protocol.instances;
    const step: typeof server.process.step = (state, event) => {
      const delivered = this.#delivered;
      if (delivered === null || state.self !== learnerNodeId || event.type !== 'deliver')
        return server.process.step(state, event);
      const { from, message } = event;
      const stateBefore = snapshot(state);
      const effects = server.process.step(state, event);
      delivered.push({ from, message, stateBefore, effects });
      return effects;
    };
    const watched = { ...server, process: { ...server.process, step } };
    this.#protocol = protocol;
    this.driver = new VirtualDriver(() => ({
      ...protocol,
      instances: { ...protocol.instances, server: watched },
    }));
  }

  get nodes(): readonly NodeId[] {
    return this.#nodes;
  }

  /** All nodes except the learner's. */
  get others(): readonly NodeId[] {
    return this.#nodes.filter((node) => node !== learnerNodeId);
  }

  async open(seed: number, options: Json): Promise<void> {
    this.#nodes = await this.driver.open({ nodes, protocol: this.#protocol.name, seed, options });
    await this.advance(openWithinMs);
  }

  /** Cuts exactly the given directed links, and heals all others. */
  async cut(...links: readonly (readonly [from: NodeId, to: NodeId])[]): Promise<void> {
    await this.driver.act({ type: 'setCuts', cuts: links.map(([from, to]) => ({ from, to })) });
  }

  /** Holds back messages of one kind, or delivers or duplicates the first held message of that kind. */
  async control(
    type: 'hold' | 'deliver' | 'copy',
    kind: string,
    from: NodeId,
    ...to: readonly NodeId[]
  ): Promise<void> {
    const filter = { kinds: [kind], from: [from], to };
    const action: DriverAction = type === 'hold' ? { type, filter } : { type, filter, first: true };
    await this.driver.act(action);
  }

  /** Runs until no messages are in flight. */
  async settle(): Promise<void> {
    const isQuiet = await this.driver.settle(this.driver.nowMs + maxSettleMs);
    assert(
      isQuiet && this.driver.violation === null,
      'a quiz scenario must settle without violating an invariant',
    );
  }

  protected async advance(ms: number): Promise<void> {
    await this.driver.run(this.driver.nowMs + ms, () => false);
  }

  /**
   * Runs an action until the cluster settles, and returns every message delivered to the learner's node with
   * the resulting effects.
   */
  protected async recordDeliveries(
    action: () => Promise<void> | void,
  ): Promise<readonly Delivered<Message, Snapshot>[]> {
    const delivered: Delivered<Message, Snapshot>[] = [];
    this.#delivered = delivered;
    await action();
    await this.settle();
    this.#delivered = null;
    return delivered;
  }

  /**
   * Runs an action and returns the first message of this type that `from` delivers to the learner's node,
   * with the node's answer.
   */
  async capture(
    type: Message['type'],
    from: NodeId,
    action: () => Promise<void> | void,
  ): Promise<CapturedMessage<Message, Snapshot>> {
    const delivered = await this.recordDeliveries(action);
    const found = delivered.find((each) => each.from === from && each.message.type === type);
    assert(found !== undefined, `the scenario must deliver a ${type} message to the learner's node`);
    const { effects, ...arrival } = found;
    const answers = effects.flatMap((effect) =>
      effect.type === 'send' && effect.to === from ? [this.#protocol.describe(effect.message).answer] : [],
    );
    const [answer] = answers;
    assert(answer !== undefined, "the learner's node must reply to the request");
    return { ...arrival, answer };
  }
}
