import { assert, type Effect, type NodeId, type Protocol } from '@quorate/shared/core';
import { ScriptedCluster } from '@quorate/shared/simulator';
import type { Json } from '@quorate/shared/store';

/** The id of the node that the student plays in the quiz. */
export const studentNodeId: NodeId = 'n1';
const nodes = 5;
/** Time allowed for the nodes to open their disks and links. */
const openWithinMs = 100;
const maxSettleMs = 1_000;

/**
 * A message delivered to the node that the student plays, the node's state just before it, and the reply that
 * the protocol really sent.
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

/**
 * A simulated cluster of five nodes that run the real protocol code. Quiz scenarios drive it step by step.
 */
export class QuizCluster<
  State extends { readonly self: NodeId },
  Message extends { readonly type: string },
  Snapshot,
> {
  #driver: ScriptedCluster | null = null;
  readonly #protocol: Protocol<State, unknown, Message, unknown>;
  #nodes: readonly NodeId[] = [];
  /** The deliveries captured so far, or null while not capturing. */
  #delivered: Delivered<Message, Snapshot>[] | null = null;

  /**
   * Creates the cluster. `snapshot` extracts the state to record from the student's node whenever a message
   * is delivered to it.
   */
  constructor(protocol: Protocol<State, unknown, Message, unknown>, snapshot: (state: State) => Snapshot) {
    const { server } = protocol.instances;
    const step: typeof server.process.step = (state, event) => {
      const delivered = this.#delivered;
      if (delivered === null || state.self !== studentNodeId || event.type !== 'deliver')
        return server.process.step(state, event);
      const { from, message } = event;
      const stateBefore = snapshot(state);
      const effects = server.process.step(state, event);
      delivered.push({ from, message, stateBefore, effects });
      return effects;
    };
    const watched = { ...server, process: { ...server.process, step } };
    this.#protocol = { ...protocol, instances: { ...protocol.instances, server: watched } };
  }

  protected get driver(): ScriptedCluster {
    assert(this.#driver !== null, 'the cluster must be open');
    return this.#driver;
  }

  get nodes(): readonly NodeId[] {
    return this.#nodes;
  }

  /** All nodes except the one that the student plays. */
  get others(): readonly NodeId[] {
    return this.#nodes.filter((node) => node !== studentNodeId);
  }

  async open(seed: number, options: Json): Promise<void> {
    this.#driver = new ScriptedCluster(this.#protocol, { nodes, seed, options });
    this.#nodes = this.#driver.ids;
    await this.advance(openWithinMs);
  }

  /** Cuts exactly the given directed links, and heals all others. */
  async cut(...links: readonly (readonly [from: NodeId, to: NodeId])[]): Promise<void> {
    this.driver.setCuts(links.map(([from, to]) => ({ from, to })));
  }

  /**
   * Delays, releases or duplicates messages of one kind from `from` to `to`. `hold` delays all such messages.
   * `deliver` releases the first delayed message, and `copy` duplicates that message.
   */
  async control(
    type: 'hold' | 'deliver' | 'copy',
    kind: string,
    from: NodeId,
    ...to: readonly NodeId[]
  ): Promise<void> {
    const filter = { kinds: [kind], from: [from], to };
    if (type === 'hold') this.driver.network.hold(filter);
    else this.driver.network.handle(type, filter, true);
  }

  /** Runs until no messages are in flight. */
  async settle(): Promise<void> {
    const isQuiet = this.driver.settle(this.driver.nowMs + maxSettleMs);
    assert(
      isQuiet && this.driver.violation === null,
      'a quiz scenario must settle without violating an invariant',
    );
  }

  protected async advance(ms: number): Promise<void> {
    this.driver.run(this.driver.nowMs + ms, () => false);
  }

  /**
   * Runs `action` and waits until no messages are in flight. Returns each message that the student's node
   * received meanwhile, with that node's reaction.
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
   * Runs an action and captures the first message of this type that `from` sends to the student's node.
   * Returns the message and the reply.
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
