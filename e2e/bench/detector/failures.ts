import { setTimeout as sleep } from 'node:timers/promises';
import { findLastReceivedMs } from './fixed-timeout.js';
import { type DetectorObservation, findFirstObservation, readObservations } from './observations.js';
import { type BenchRoom, type BenchTab, waitUntil } from './room.js';

/**
 * How a tab fails. `closed`: it closes normally and notifies its peers. `killed`: its process crashes.
 * `frozen`: it is hidden and frozen, then resumed once all nodes suspect it.
 */
export type TabFailure = 'closed' | 'killed' | 'frozen';

/** How one node detected the failure of another tab. Durations are in milliseconds. */
export type FailureDetectionTimes = {
  /** Time from the failure until the node was suspected. */
  readonly suspectedMs: number;
  /**
   * Time of the last message from the failed node, relative to the failure. It is positive if a message was
   * still in flight.
   */
  readonly lastMessageMs: number;
  /**
   * Time from the failure until the link to the failed tab closed, or null if the tab was suspected before
   * that.
   */
  readonly linkEndedMs: number | null;
  /** Time from resuming a frozen tab until it was trusted again. Null if the tab was not frozen. */
  readonly trustedMs: number | null;
};

export type DetectionResult = {
  readonly detections: readonly FailureDetectionTimes[];
  /** Number of times that the frozen tab, after resuming, wrongly suspected other nodes. */
  readonly accusations: number;
};

/** Time without suspicions that must pass before the next failure, so that the previous one has no effect. */
const stableMs = 4_000;
/** The detector's heartbeat interval. Failures are injected at a random offset within it. */
const heartbeatMs = 500;
/** How long a frozen node is observed after it resumes. */
const observeAfterThawMs = 3_000;

/**
 * Makes a tab fail `count` times and returns how each of the other nodes detected it. `random` returns a
 * number from 0 to 1.
 */
export async function measureFailureDetection(
  room: BenchRoom,
  failure: TabFailure,
  count: number,
  random: () => number,
): Promise<DetectionResult> {
  const detections: FailureDetectionTimes[] = [];
  let accusations = 0;
  for (let i = 0; i < count; i++) {
    await settle(room);
    await sleep(random() * heartbeatMs);
    const figures = failure === 'frozen' ? await freezeOne(room) : await failOne(room, failure);
    detections.push(...figures.detections);
    accusations += figures.accusations;
  }
  return { detections, accusations };
}

/** Waits until no node has suspected another for `stableMs`. */
async function settle(room: BenchRoom): Promise<void> {
  for (let sinceMs = nowMs(); ; sinceMs = nowMs()) {
    await sleep(stableMs);
    const seen = (await Promise.all(room.tabs.map((tab) => readObservations(tab, sinceMs)))).flat();
    if (seen.every(({ what }) => what === 'received')) return;
  }
}

async function failOne(room: BenchRoom, failure: 'closed' | 'killed'): Promise<DetectionResult> {
  const victim = room.visible.at(-1);
  if (victim === undefined || victim === room.host)
    throw new Error('The room needs a visible tab other than the host.');
  const others = room.tabs.filter((tab) => tab !== victim);
  const startMs = nowMs();
  await (failure === 'closed' ? room.close(victim) : room.kill(victim));
  const detections = await Promise.all(others.map((tab) => waitForSuspicion(tab, victim, startMs)));
  await room.reopen(victim);
  for (const tab of others) await waitForTrust(tab, victim, startMs);
  return { detections, accusations: 0 };
}

async function freezeOne(room: BenchRoom): Promise<DetectionResult> {
  const victim = room.hidden.at(-1);
  if (victim === undefined) throw new Error('The room needs a hidden tab, because only those can be frozen.');
  const others = room.tabs.filter((tab) => tab !== victim);
  const startMs = nowMs();
  const thaw = await room.freeze(victim);
  const suspected = await Promise.all(others.map((tab) => waitForSuspicion(tab, victim, startMs)));
  const thawedAtMs = nowMs();
  await thaw();
  const trusted = await Promise.all(others.map((tab) => waitForTrust(tab, victim, thawedAtMs)));
  await sleep(observeAfterThawMs);
  const accusations = (await readObservations(victim, thawedAtMs)).filter(
    ({ what }) => what === 'suspected',
  ).length;
  const detections = suspected.map((one, i) => ({ ...one, trustedMs: trusted[i] ?? null }));
  return { detections, accusations };
}

/** Waits until the tab's node suspects the victim. */
async function waitForSuspicion(
  tab: BenchTab,
  victim: BenchTab,
  endedMs: number,
): Promise<FailureDetectionTimes> {
  // Look back far enough to include the victim's last message.
  const sinceMs = endedMs - 20 * heartbeatMs;
  let seen: readonly DetectorObservation[] = [];
  const suspicion = (): DetectorObservation | null =>
    findFirstObservation(
      seen.filter(({ atMs }) => atMs >= endedMs),
      'suspected',
      victim.id,
    );
  await waitUntil(async () => {
    seen = await readObservations(tab, sinceMs);
    return suspicion() !== null;
  }, 'the failed tab is suspected');
  const suspectedAtMs = suspicion()?.atMs ?? endedMs;
  const ended = findFirstObservation(
    seen.filter(({ atMs }) => atMs >= endedMs && atMs <= suspectedAtMs),
    'link-ended',
    victim.id,
  );
  return {
    suspectedMs: suspectedAtMs - endedMs,
    lastMessageMs: (findLastReceivedMs(seen, victim.id, suspectedAtMs) ?? endedMs) - endedMs,
    linkEndedMs: ended === null ? null : ended.atMs - endedMs,
    trustedMs: null,
  };
}

/** Waits until the tab's node trusts the victim again, and returns the time since `sinceMs`. */
async function waitForTrust(tab: BenchTab, victim: BenchTab, sinceMs: number): Promise<number> {
  let trust: DetectorObservation | null = null;
  await waitUntil(async () => {
    trust = findFirstObservation(await readObservations(tab, sinceMs), 'trusted', victim.id);
    return trust !== null;
  }, 'the recovered tab is trusted');
  return trust === null ? 0 : (trust as DetectorObservation).atMs - sinceMs;
}

/** Returns the current Unix time in milliseconds, from the same clock as trace events. */
export function nowMs(): number {
  return performance.timeOrigin + performance.now();
}
