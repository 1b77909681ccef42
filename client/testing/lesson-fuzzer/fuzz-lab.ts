import { assert } from '@quorate/shared/core';
import type { LabDriver } from '../../src/activities/lab/driver.js';
import type { Lab } from '../../src/activities/lab/lab.js';
import { isAwaitingPlayers } from '../../src/activities/lab/progress.js';
import { requireControl } from '../../src/cluster/cluster.js';
import { driveLab } from '../labs/room-lab.js';
import { getSolution } from '../labs/solutions.js';
import { VirtualPlayers } from '../labs/virtual-players.js';
import { startGroups } from '../simulated-room/groups.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { deadlineMs, turnMs, UnrulyRoom } from './unruly-room.js';

/** The longest phase of a secret round, which lasts for a fixed time. */
const secretPhaseMs = 30_000;
const roundLimitMs = 900_000;
const reactionMs = 3_000;

type Drivers = ReadonlyMap<VirtualTab, LabDriver>;

/** Plays a lab's round to a verdict in an unruly room. Throws if a step neither completes nor offers a working way forward. */
export async function fuzzLabRound(id: string, lab: Lab, round: number, seed: number): Promise<void> {
  const room = new UnrulyRoom(`${id} ${round}`, seed, [lab.minPlayers, 5, 6]);
  const drivers = new Map<VirtualTab, LabDriver>();
  await startGroups(room.sim, [room.students], { kind: 'lab', id });
  await room.sim.waitFor(room.sim.host.quorate.groups.moveTo(round));
  room.onPage = (tab) => drivers.set(tab, driveLab(tab, lab));
  let players: AttemptPlayers | undefined;
  /** How long each page has shown its current state without an offer. */
  const waits = new Map<
    LabDriver,
    { readonly state: string; readonly hasOffer: boolean; readonly ms: number }
  >();
  for (let ms = 0; ; ms += turnMs) {
    await room.turn();
    room.check(ms < roundLimitMs, 'the ways forward do not work');
    const pages = listPages(room, drivers);
    const [driver] = pages;
    if (driver === undefined || driver.progress.move === 0) continue;
    const { phase, attemptId, step, spares, setback, excluded } = driver.progress;
    room.note(
      JSON.stringify({
        attemptId,
        phase,
        step,
        spares,
        setback,
        excluded,
        awaited: driver.awaited.value,
      }),
    );
    if (phase === 'result') return;
    if (phase === 'play' && players?.attemptId !== attemptId) {
      players = new AttemptPlayers(room, drivers, attemptId);
      getSolution(
        id,
        round,
      )(players).catch((error: unknown) => room.note(`the players give up: ${String(error).slice(0, 60)}`));
    }
    for (const page of pages) {
      const limitMs = getLimitMs(page);
      const hasOffer = page.awaited.value !== null;
      const state = `${page.progress.revision} ${limitMs} ${page.isAwaitingMove} ${hasOffer}`;
      const before = waits.get(page);
      const waitedMs = before?.state === state ? before.ms + turnMs : 0;
      if (before?.hasOffer === false) checkOffer(room, page);
      waits.set(page, { state, hasOffer, ms: waitedMs });
      room.check(waitedMs <= limitMs, 'the step has neither completed nor offered a way forward');
      if (waitedMs > 0 && waitedMs % reactionMs === 0) room.act(() => takeWayForward(page));
    }
  }
}

/** Returns the drivers of the pages that are awake, with the latest progress first. */
function listPages(room: UnrulyRoom, drivers: Drivers): readonly LabDriver[] {
  return room.awake
    .flatMap((tab) => drivers.get(tab) ?? [])
    .sort((a, b) => b.progress.revision - a.progress.revision);
}

/** Checks whom a page names when it starts to offer a way forward. */
function checkOffer(
  room: UnrulyRoom,
  { awaited, playableStep: step, context, isAwaitingMove }: LabDriver,
): void {
  if (awaited.value === null || step?.check?.(context) !== false) return;
  room.check(step.View === undefined, 'a name could reveal a secret role');
  room.check(!isAwaitingMove || awaited.value.length > 0, 'the offer does not name who can move');
  room.checkNames(awaited.value, context.players);
}

/** Returns how long a page may stay as it is, including playback. */
function getLimitMs({ playableStep: step }: LabDriver): number {
  return deadlineMs + (step?.View === undefined ? (step?.durationMs ?? 0) : secretPhaseMs);
}

async function takeWayForward(driver: LabDriver): Promise<void> {
  const { lab, progress, awaited } = driver;
  if (progress.phase === 'predict') await driver.start();
  else if (awaited.value !== null) await driver.restartWithout(driver.membersToOmit);
  else if (isAwaitingPlayers(lab, progress)) await driver.proceed();
}

/** The members during one attempt. Their script throws once the attempt is over, or if it needs a lost tab. */
class AttemptPlayers extends VirtualPlayers {
  readonly attemptId: number;
  readonly #room: UnrulyRoom;
  readonly #drivers: Drivers;

  constructor(room: UnrulyRoom, drivers: Drivers, attemptId: number) {
    super(room.sim.clock);
    this.attemptId = attemptId;
    this.#room = room;
    this.#drivers = drivers;
  }

  driverOf(player?: string): LabDriver {
    const tab = this.#room.awake.find((each) =>
      [each, ...each.spares.values()].some(({ id }) => id === player),
    );
    const driver =
      player === undefined ? listPages(this.#room, this.#drivers)[0] : tab && this.#drivers.get(tab);
    assert(
      driver !== undefined && driver.progress.attemptId <= this.attemptId,
      'the tab or the attempt is gone',
    );
    return driver;
  }

  async close(...players: readonly string[]): Promise<void> {
    const shared = this.#listSharingNodes();
    for (const node of players.filter((id) => shared.includes(id)))
      await requireControl(this.driverOf(node).cluster).crash(node);
    for (const tab of this.#room.awake)
      if (players.includes(tab.id) && !shared.includes(tab.id))
        tab[this.#room.choose(['close', 'kill'] as const)]();
  }

  async reopen(...players: readonly string[]): Promise<void> {
    for (const tab of this.#room.students) if (players.includes(tab.id)) tab.open();
    for (const node of this.#listSharingNodes())
      if (players.includes(node)) await requireControl(this.driverOf(node).cluster).restart(node);
  }

  /** Returns the spares and their holder, who uses the Crash button instead of closing the tab. */
  #listSharingNodes(): readonly string[] {
    const progress = listPages(this.#room, this.#drivers)[0]?.progress;
    return progress?.spares.length ? [...progress.spares, ...progress.players.slice(-1)] : [];
  }
}
