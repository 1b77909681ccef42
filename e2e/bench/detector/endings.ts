import { lastHeardMs } from './fixed-timeout.js';
import { type BenchRoom, type BenchTab, pause, until } from './room.js';
import { firstOf, type Seen, seenBy } from './seen.js';

/**
 * How a tab fails. `closed`: it sends a goodbye. `killed`: its process crashes. `frozen`: it is hidden and
 * frozen, then resumed once all nodes suspect it.
 */
export type Ending = 'closed' | 'killed' | 'frozen';

/** How one node detected the failure of another tab. Durations are in milliseconds. */
export type Noticed = {
  /** Time from the failure until the node was suspected. */
  readonly suspectedMs: number;
  /**
   * Time of the last message from the failed node, relative to the failure. It is positive if a message was
   * still in flight.
   */
  readonly silentSinceMs: number;
  /**
   * Time from the failure until the link closed, or null if the suspicion came first. A fixed-timeout
   * detector suspects as soon as the link closes.
   */
  readonly linkEndedMs: number | null;
  /** Time from resuming a frozen tab until it was trusted again. Null if the tab was not frozen. */
  readonly trustedMs: number | null;
};

export type EndingFigures = {
  readonly noticed: readonly Noticed[];
  /** Number of times that a resumed node wrongly suspected other nodes. */
  readonly accusations: number;
};

/** Time without suspicions that must pass before the next failure, so that the previous one has no effect. */
const calmMs = 4_000;
/** The detector's heartbeat interval. Failures are injected at a random offset within it. */
const heartbeatMs = 500;
/** How long a frozen node is observed after it resumes. */
const thawedMs = 3_000;

/**
 * Makes a tab fail `count` times and returns how each of the other nodes detected it. `random` returns a
 * number from 0 to 1.
 */
export async function measureEndings(
  room: BenchRoom,
  ending: Ending,
  count: number,
  random: () => number,
): Promise<EndingFigures> {
  const noticed: Noticed[] = [];
  let accusations = 0;
  for (let i = 0; i < count; i++) {
    await settle(room);
    await pause(random() * heartbeatMs);
    const figures = ending === 'frozen' ? await freezeOne(room) : await endOne(room, ending);
    noticed.push(...figures.noticed);
    accusations += figures.accusations;
  }
  return { noticed, accusations };
}

/** Waits until no node has suspected another for `stableMs`. */
async function settle(room: BenchRoom): Promise<void> {
  for (let sinceMs = nowMs(); ; sinceMs = nowMs()) {
    await pause(calmMs);
    const seen = (await Promise.all(room.tabs.map((tab) => seenBy(tab, sinceMs)))).flat();
    if (seen.every(({ what }) => what === 'received')) return;
  }
}

async function endOne(room: BenchRoom, ending: 'closed' | 'killed'): Promise<EndingFigures> {
  const victim = room.visible.at(-1);
  if (victim === undefined || victim === room.host) throw new Error('The room needs a visible tab other than the host.');
  const others = room.tabs.filter((tab) => tab !== victim);
  const beganMs = nowMs();
  await (ending === 'closed' ? room.close(victim) : room.kill(victim));
  const noticed = await Promise.all(others.map((tab) => noticedBy(tab, victim, beganMs)));
  await room.reopen(victim);
  for (const tab of others) await trustedBy(tab, victim, beganMs);
  return { noticed, accusations: 0 };
}

async function freezeOne(room: BenchRoom): Promise<EndingFigures> {
  const victim = room.hidden.at(-1);
  if (victim === undefined) throw new Error('The room needs a hidden tab, because only those can be frozen.');
  const others = room.tabs.filter((tab) => tab !== victim);
  const beganMs = nowMs();
  const thaw = await room.freeze(victim);
  const suspected = await Promise.all(others.map((tab) => noticedBy(tab, victim, beganMs)));
  const thawedAtMs = nowMs();
  await thaw();
  const trusted = await Promise.all(others.map((tab) => trustedBy(tab, victim, thawedAtMs)));
  await pause(thawedMs);
  const accusations = (await seenBy(victim, thawedAtMs)).filter(({ what }) => what === 'suspected').length;
  const noticed = suspected.map((one, i) => ({ ...one, trustedMs: trusted[i] ?? null }));
  return { noticed, accusations };
}

/** Waits until the tab's node suspects the victim. */
async function noticedBy(tab: BenchTab, victim: BenchTab, endedMs: number): Promise<Noticed> {
  // Look back far enough to include the victim's last message.
  const sinceMs = endedMs - 20 * heartbeatMs;
  let seen: readonly Seen[] = [];
  const suspicion = (): Seen | null =>
    firstOf(
      seen.filter(({ atMs }) => atMs >= endedMs),
      'suspected',
      victim.id,
    );
  await until(async () => {
    seen = await seenBy(tab, sinceMs);
    return suspicion() !== null;
  }, 'the failed tab is suspected');
  const suspectedAtMs = suspicion()?.atMs ?? endedMs;
  const ended = firstOf(
    seen.filter(({ atMs }) => atMs >= endedMs && atMs <= suspectedAtMs),
    'link-ended',
    victim.id,
  );
  return {
    suspectedMs: suspectedAtMs - endedMs,
    silentSinceMs: (lastHeardMs(seen, victim.id, suspectedAtMs) ?? endedMs) - endedMs,
    linkEndedMs: ended === null ? null : ended.atMs - endedMs,
    trustedMs: null,
  };
}

/** Waits until the tab's node trusts the victim again, and returns the time since `sinceMs`. */
async function trustedBy(tab: BenchTab, victim: BenchTab, sinceMs: number): Promise<number> {
  let trust: Seen | null = null;
  await until(async () => {
    trust = firstOf(await seenBy(tab, sinceMs), 'trusted', victim.id);
    return trust !== null;
  }, 'the recovered tab is trusted');
  return trust === null ? 0 : (trust as Seen).atMs - sinceMs;
}

/** Returns the current Unix time in milliseconds, from the same clock as trace events. */
export function nowMs(): number {
  return performance.timeOrigin + performance.now();
}
