import type { Sandbox } from '../../sdk/index.js';
import { atStep, sends } from './cause.js';
import type { Cause, Causes, Step } from './types.js';

/**
 * Limits on the handlers' actions, computation (fuel) and JSON output in one run, per node. They are many times
 * what any reference solution needs. `totalFuel` also counts the checks of the program's own invariants.
 */
const limits = { actions: 6_000, fuel: 40_000_000, totalFuel: 120_000_000, characters: 3_000_000 };

/** The limits grow by their initial amount in this much virtual time. */
const growthMs = 4_000;

/** What one or more steps have used of each limit. */
export type Cost = typeof limits;

/**
 * Summarises a sequence of steps, each of which sent the message that the next one received. The network keeps one
 * for every message, so it contains neither node states nor the earlier steps.
 */
export type Chain = {
  readonly last: Pick<Step, 'node' | 'timeMs' | 'input'>;
  readonly length: number;
  /** For each kind of step before the last, the first such step and the message that it sent. */
  readonly firstByKind: ReadonlyMap<string, Cause>;
};

type Excess = {
  /** The key of its sentence in `HarnessText`. */
  readonly name: 'flood' | 'tooMuchWork';
  /** Null if the handlers did not cause it. */
  readonly causes: Causes | null;
};

const resources = ['actions', 'characters', 'fuel', 'totalFuel'] as const;
const createCost = (): Cost => ({ actions: 0, characters: 0, fuel: 0, totalFuel: 0 });

/** Returns the chain that ends with a step. `trigger` ends with the step that sent its message, if there is one. */
export function extendChain(trigger: Chain | null, { node, timeMs, input }: Step): Chain {
  const last = { node, timeMs, input };
  if (trigger === null || input.kind !== 'message') return { last, length: 1, firstByKind: new Map() };
  const kind = getKind(trigger.last);
  let { firstByKind } = trigger;
  if (!firstByKind.has(kind))
    firstByKind = new Map(firstByKind).set(
      kind,
      atStep('messageLoop', trigger.last, sends(input.message, node)),
    );
  return { last, length: trigger.length + 1, firstByKind };
}

/** Limits the work of one run. */
export class RunBudget {
  readonly usage = createCost();
  /** What each step was charged, in order. */
  readonly costs: Cost[] = [];
  /** The sum of the jumps of all nodes' clocks. */
  skippedMs = 0;
  private readonly byKind = new Map<string, { readonly usage: Cost; longest: Chain }>();
  private readonly startFuel: number;
  private lastFuel: number;

  /**
   * A replay passes the `gradedCosts` of the run that it repeats. Recording makes each step more expensive, and both
   * the limits and the length of a long test depend on the costs.
   */
  constructor(
    private readonly sandboxes: readonly (Sandbox | null)[],
    private readonly nodeCount: number,
    private readonly gradedCosts: readonly Cost[],
  ) {
    this.startFuel = this.sumFuel();
    this.lastFuel = this.startFuel;
  }

  /** Charges a step for its handler's work, and for all fuel that was used since the previous step. */
  charge(chain: Chain, handler: Omit<Cost, 'totalFuel'>): void {
    const totalFuel = this.sumFuel() - this.lastFuel;
    this.lastFuel += totalFuel;
    const cost = this.gradedCosts[this.costs.length] ?? { ...handler, totalFuel };
    this.costs.push(cost);
    const name = getKind(chain.last);
    const kind = this.byKind.get(name) ?? { usage: createCost(), longest: chain };
    this.byKind.set(name, kind);
    if (chain.length >= kind.longest.length) kind.longest = chain;
    for (const resource of resources) {
      this.usage[resource] += cost[resource];
      kind.usage[resource] += cost[resource];
    }
  }

  /** Returns a limit that the run has exceeded, or null. */
  findExcess(nowMs: number): Excess | null {
    const scale = this.nodeCount + (this.nodeCount * nowMs + this.skippedMs) / growthMs;
    const exceeded = resources.find((resource) => this.usage[resource] > limits[resource] * scale);
    if (exceeded !== undefined && exceeded !== 'totalFuel')
      return { name: exceeded === 'fuel' ? 'tooMuchWork' : 'flood', causes: this.findCauses(exceeded) };
    // Only a replay calls `display` and formats logs, so that work needs a limit of its own.
    const recordingFuel = this.lastFuel - this.startFuel - this.usage.totalFuel;
    const isExceeded = exceeded !== undefined || recordingFuel > limits.totalFuel * scale;
    return isExceeded ? { name: 'tooMuchWork', causes: null } : null;
  }

  /**
   * Blames the kind of step that has used the most of a resource. If such steps trigger each other, the cause is the
   * first one in the longest chain. Otherwise one of them serves as an example.
   */
  private findCauses(resource: keyof Cost): Causes {
    const { longest } = [...this.byKind.values()].reduce((most, each) =>
      each.usage[resource] > most.usage[resource] ? each : most,
    );
    return [longest.firstByKind.get(getKind(longest.last)) ?? atStep('mostWork', longest.last)];
  }

  private sumFuel(): number {
    return this.sandboxes.reduce((sum, sandbox) => sum + (sandbox?.usage.fuel ?? 0), 0);
  }
}

/** Returns a key that is the same for all messages of one type. The same holds for requests, and for timers. */
function getKind({ input }: Pick<Step, 'input'>): string {
  if (input.kind === 'message') return `message ${input.message.type}`;
  if (input.kind === 'request') return `request ${input.request.type}`;
  return input.kind === 'timer' ? `timer ${input.name}` : input.kind;
}
