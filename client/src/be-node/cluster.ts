import { assert, type Effect, type NodeId, type Protocol } from '@quorate/shared/core';
import type { Action } from '@quorate/shared/scenario';
import { VirtualStage } from '@quorate/shared/sim';
import type { Json } from '@quorate/shared/store';

/** The node that is the player's. */
export const you: NodeId = 'n1';
const nodes = 5;
/** Disks and links. */
const openWithinMs = 100;
const settleMsMax = 1_000;

/** A message that has reached your node, what was seen there before, and what the node's Process has answered. */
export type Arrival<Message, Seen> = {
  readonly from: NodeId;
  readonly message: Message;
  readonly seen: Seen;
  readonly answer: 'yes' | 'no';
};

type Delivered<Message, Seen> = Omit<Arrival<Message, Seen>, 'answer'> & {
  readonly effects: readonly Effect<Message>[];
};

/** Five production nodes in virtual time, where nothing happens but what a scene wants. */
export class Cluster<
  State extends { readonly self: NodeId },
  Message extends { readonly type: string },
  Seen,
> {
  protected readonly stage: VirtualStage;
  readonly #protocol: Protocol<State, unknown, Message, unknown>;
  #nodes: readonly NodeId[] = [];
  /** Null while nobody wants to know. */
  #delivered: Delivered<Message, Seen>[] | null = null;

  /** `look`: what is to be remembered of your node's state. */
  constructor(protocol: Protocol<State, unknown, Message, unknown>, look: (state: State) => Seen) {
    const { server } = protocol.instances;
    const step: typeof server.process.step = (state, event) => {
      const delivered = this.#delivered;
      if (delivered === null || state.self !== you || event.type !== 'deliver')
        return server.process.step(state, event);
      const { from, message } = event;
      const seen = look(state);
      const effects = server.process.step(state, event);
      delivered.push({ from, message, seen, effects });
      return effects;
    };
    const watched = { ...server, process: { ...server.process, step } };
    this.#protocol = protocol;
    this.stage = new VirtualStage(() => ({
      ...protocol,
      instances: { ...protocol.instances, server: watched },
    }));
  }

  get nodes(): readonly NodeId[] {
    return this.#nodes;
  }

  /** All but yours. */
  get others(): readonly NodeId[] {
    return this.#nodes.filter((node) => node !== you);
  }

  async open(seed: number, options: Json): Promise<void> {
    this.#nodes = await this.stage.open({ nodes, protocol: this.#protocol.name, seed, options });
    await this.pass(openWithinMs);
  }

  /** From now on messages from the first of each pair to the second are lost, and no others. */
  async cut(...links: readonly (readonly [from: NodeId, to: NodeId])[]): Promise<void> {
    await this.stage.act({ type: 'setCuts', cuts: links.map(([from, to]) => ({ from, to })) });
  }

  /** Holds back messages of this kind, or does something with the first that was. */
  async post(
    type: 'hold' | 'deliver' | 'copy',
    kind: string,
    from: NodeId,
    ...to: readonly NodeId[]
  ): Promise<void> {
    const filter = { kinds: [kind], from: [from], to };
    const action: Action = type === 'hold' ? { type, filter } : { type, filter, first: true };
    await this.stage.act(action);
  }

  /** Until nothing is under way. */
  async settle(): Promise<void> {
    const isQuiet = await this.stage.settle(this.stage.nowMs + settleMsMax);
    assert(isQuiet && this.stage.fall === null, 'a scene comes to rest, and breaks no rule');
  }

  protected async pass(ms: number): Promise<void> {
    await this.stage.run(this.stage.nowMs + ms, () => false);
  }

  /** All that reaches your node of what is done now, and what its Process does about each. */
  protected async watch(deed: () => Promise<void> | void): Promise<readonly Delivered<Message, Seen>[]> {
    const delivered: Delivered<Message, Seen>[] = [];
    this.#delivered = delivered;
    await deed();
    await this.settle();
    this.#delivered = null;
    return delivered;
  }

  /** The first message of this type that comes from somebody of what is done now. */
  async heard(
    type: Message['type'],
    from: NodeId,
    deed: () => Promise<void> | void,
  ): Promise<Arrival<Message, Seen>> {
    const delivered = await this.watch(deed);
    const found = delivered.find((each) => each.from === from && each.message.type === type);
    assert(found !== undefined, `a scene brings you ${type}`);
    const { effects, ...arrival } = found;
    const answers = effects.flatMap((effect) =>
      effect.type === 'send' && effect.to === from ? [this.#protocol.describe(effect.message).answer] : [],
    );
    const [answer] = answers;
    assert(answer !== undefined, 'what is asked of a node is answered');
    return { ...arrival, answer };
  }
}
