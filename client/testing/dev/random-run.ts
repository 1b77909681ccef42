import {
  type AnyProtocol,
  maxVoters,
  nextInt,
  noRuleChanges,
  pickRandom,
  type RandomState,
  type RuleChanges,
  seedRandom,
} from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { getSupportedStrategies } from '@quorate/runtime/faults';
import type { Situation } from '@quorate/runtime/situation';
import { QuorateError } from '../../src/api/error.js';
import type { Json } from '../../src/api/types.js';
import { getProtocolKind } from '../../src/cluster/cluster.js';
import { SimulatedCluster } from '../../src/cluster/simulated/simulated-cluster.js';
import { createBidirectionalFaults } from '../../src/cluster/state/faults/node-faults.js';
import { replaceRules } from '../../src/workbench/rules/describe-rules.js';
import { getChosenOptions } from '../../src/workbench/setup/run-choices.js';

const names = [
  'Maximiliana Wolfeschlegel',
  '남궁독고황보제갈선우',
  'Ada',
  'WWWWWWWWWWWWWWWW',
  'Maximiliana Montgomery',
  '민지',
];
const values = ['pizza', 'tea', '불고기', 'a very long order for the table'];

const strategies = ['equivocating', 'equivocating', 'equivocating', 'silent'] as const;

type Program = { readonly assignment: string; readonly protocol: AnyProtocol };

/** A simulated run in slow motion, on which students with long names act at random. */
export class RandomRun {
  readonly cluster: SimulatedCluster;
  readonly submitted: { readonly author: string; readonly value: string }[] = [];
  /** If set, it submits the values of the user's own node, as the action bar does. */
  submitOwn: ((value: string) => void) | null = null;
  readonly #random: RandomState;

  private constructor(size: number, seed: number, customProtocol: AnyProtocol | undefined) {
    this.#random = seedRandom(seed);
    this.cluster = new SimulatedCluster({
      names: Array.from({ length: size }, (_, i) => names[i] ?? `${i} ${names[i % names.length]}`),
      seed,
      customProtocol,
    });
  }

  static async start(protocol: string, size: number, seed: number, program?: Program): Promise<RandomRun> {
    const run = new RandomRun(size, seed, program?.protocol);
    await run.#start(
      protocol,
      program ? { assignment: program.assignment } : getChosenOptions(protocol, size),
    );
    return run;
  }

  /** Starts a run with other rules than the standard ones. */
  static async startChanged(
    protocol: string,
    size: number,
    seed: number,
    changes: Partial<RuleChanges>,
  ): Promise<RandomRun> {
    const run = new RandomRun(size, seed, undefined);
    await run.#start(
      protocol,
      replaceRules(getChosenOptions(protocol, size), { ...noRuleChanges, ...changes }),
    );
    return run;
  }

  /** Starts paused from a situation. */
  static async startSituation(situation: Situation, seed: number): Promise<RandomRun> {
    const run = new RandomRun(situation.nodes.length, seed, undefined);
    await run.cluster.control.speed.set(1 / 40);
    await run.cluster.control.startSituation(situation);
    // The nodes write the state to their disks, and recover from it.
    run.cluster.advance(1_000);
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

  async #start(protocol: string, options: Json): Promise<void> {
    const { control, nodes } = this.cluster;
    await control.speed.set(1 / 40);
    await control.start({ protocol, options, voters: nodes.value.slice(0, maxVoters).map(({ id }) => id) });
    this.cluster.advance(8_000);
  }

  async #act(): Promise<unknown> {
    const { control, nodes, status } = this.cluster;
    const { id, nodeState } = pickRandom(this.#random, nodes.value);
    if (nodeState === 'crashed') return control.restart(id);
    switch (nextInt(this.#random, 0, 10)) {
      case 0:
        return control.crash(id);
      case 1:
        return control.faults.set(
          createBidirectionalFaults(pickRandom(this.#random, ['cut', 'cut', 'drop']), id, '*'),
        );
      case 2:
        return control.clearFaults();
      case 3:
        return control.faults.add({ kind: 'clock', node: id, rate: 2 });
      case 4:
        // Under most protocols, only a Byzantine leader can do harm.
        return this.#makeByzantine(pickRandom(this.#random, [id, status.value.leader ?? id]));
      default:
        return this.#submit(id, pickRandom(this.#random, values));
    }
  }

  async #makeByzantine(node: string): Promise<void> {
    const { control, status } = this.cluster;
    if (!status.value.voters.includes(node)) return;
    await control.byzantine.remove(node);
    const supported = getSupportedStrategies(findManifest(status.value.protocol ?? ''));
    const canLie = supported.includes('equivocating');
    await control.byzantine.add(node, canLie ? pickRandom(this.#random, strategies) : 'silent');
    await control.reveal(node);
  }

  #submit(node: string, value: string): void {
    this.submitted.push({ author: node, value });
    if (node === this.cluster.ownNode && this.submitOwn !== null) return this.submitOwn(value);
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
