import type { LabDriver } from '../../src/activities/lab/driver.js';
import type { Lab } from '../../src/activities/lab/lab.js';
import { type SoloOptions, startSoloLab } from '../../src/activities/lab/solo.js';
import { yieldToEventLoop } from '../../src/browser/event-loop.js';
import { requireControl } from '../../src/cluster/cluster.js';
import { VirtualClock } from '../net/virtual-network.js';
import type { RoundScript } from './players.js';
import { VirtualPlayers } from './virtual-players.js';

const stepMs = 20;

export class SoloPlayers extends VirtualPlayers {
  readonly #driver: LabDriver;

  constructor(driver: LabDriver, clock: VirtualClock) {
    super(clock);
    this.#driver = driver;
  }

  driverOf(): LabDriver {
    return this.#driver;
  }

  async close(...players: readonly string[]): Promise<void> {
    for (const player of players) await requireControl(this.#driver.cluster).crash(player);
  }

  async reopen(...players: readonly string[]): Promise<void> {
    for (const player of players) await requireControl(this.#driver.cluster).restart(player);
  }
}

/** Plays one round in the simulator, in virtual time, and returns its result. */
export async function playSoloRound(lab: Lab, options: SoloOptions, script: RoundScript<VirtualPlayers>) {
  const clock = new VirtualClock();
  const { driver, stop } = startSoloLab(lab, clock, options);
  const result = new SoloPlayers(driver, clock).playRound(script);
  const settled = Promise.allSettled([result]);
  while ((await Promise.race([settled, yieldToEventLoop()])) === undefined) clock.advance(stepMs);
  stop();
  return result;
}
