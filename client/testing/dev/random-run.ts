import { nextInt, pickRandom, type RandomState, seedRandom } from '@quorate/shared/core';
import { QuorateError } from '../../src/api/error.js';
import { maxVoters } from '../../src/api/limits.js';
import { getProtocolKind } from '../../src/cluster/cluster.js';
import { SimulatedCluster } from '../../src/cluster/simulated/simulated-cluster.js';
import { createBidirectionalFaults } from '../../src/cluster/state/faults/node-faults.js';
import { getChosenOptions } from '../../src/workbench/setup/protocol-choice.js';

const names = [
  'Maximiliana Wolfeschlegel',
  '남궁독고황보제갈선우',
  'Ada',
  'WWWWWWWWWWWWWWWW',
  'Maximiliana Montgomery',
  '민지',
];
const values = ['pizza', 'tea', '불고기', 'a very long order for the table'];

/** A simulated run in slow motion, on which students with long names act at random. */
export class RandomRun {
  readonly cluster: SimulatedCluster;
  readonly #random: RandomState;

  private constructor(size: number, seed: number) {
    this.#random = seedRandom(seed);
    this.cluster = new SimulatedCluster({
      names: Array.from({ length: size }, (_, i) => names[i] ?? `${i} ${names[i % names.length]}`),
      seed,
    });
  }

  static async start(protocol: string, size: number, seed: number): Promise<RandomRun> {
    const run = new RandomRun(size, seed);
    const { control, nodes } = run.cluster;
    await control.speed.set(1 / 40);
    await control.start({
      protocol,
      options: getChosenOptions(protocol, size),
      voters: nodes.value.slice(0, maxVoters).map(({ id }) => id),
    });
    run.cluster.advance(8_000);
    return run;
  }

  /** Performs one action, lets a few seconds pass, and pauses. */
  async step(): Promise<void> {
    const { control } = this.cluster;
    await control.resume();
    await this.#act();
    this.cluster.advance(nextInt(this.#random, 300, 7_000));
    await control.pause();
    this.cluster.advance(0);
  }

  async #act(): Promise<unknown> {
    const { control, nodes, status } = this.cluster;
    const { id, nodeState } = pickRandom(this.#random, nodes.value);
    if (nodeState === 'crashed') return control.restart(id);
    switch (nextInt(this.#random, 0, 9)) {
      case 0:
        return control.crash(id);
      case 1:
        return control.faults.set(
          createBidirectionalFaults(pickRandom(this.#random, ['cut', 'cut', 'drop']), id, '*'),
        );
      case 2:
        return control.clearFaults();
      case 3:
        if (status.value.protocol !== 'pbft') return control.faults.add({ kind: 'clock', node: id, rate: 2 });
        await control.byzantine.add(id, pickRandom(this.#random, ['equivocating', 'corrupt-digest']));
        return control.reveal(id);
      default:
        return this.#submit(id, pickRandom(this.#random, values));
    }
  }

  #submit(node: string, value: string): void {
    const { control } = this.cluster;
    const kind = getProtocolKind(this.cluster);
    const request =
      kind === 'log'
        ? control.submit(node, { op: 'put', path: `/lunch/${node}`, value })
        : control[kind === 'decision' ? 'propose' : 'broadcast'](node, value);
    request.catch((error: unknown) => {
      // A later fault may make the request fail.
      if (!(error instanceof QuorateError)) throw error;
    });
  }
}
