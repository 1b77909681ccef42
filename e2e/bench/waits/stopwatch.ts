import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Locator, Page } from '@playwright/test';
import { median } from '../statistics.js';

/** A wait, and the three parts that add up to it. `roundTripMs` is the median over one tab's links. */
export type Wait = {
  readonly totalMs: number;
  readonly playbackMs: number;
  readonly busyMs: number;
  readonly idleMs: number;
  readonly roundTripMs: number;
};

/** The end of a wait: `selector` begins to match, and then the element at `picture`, if any, stops changing. */
export type Goal = { readonly selector: string; readonly picture?: string };

export const timeoutMs = 120_000;
/** How long the tabs are left alone before a wait, and how long a picture must be unchanged to count as complete. */
const quietMs = 1_000;
const sampleEveryMs = 2;

/** Runs in a page. Its `done` resolves to the time at which the goal was painted. */
function watchGoal({ selector, picture, ...limits }: Goal & { quietMs: number; timeoutMs: number }) {
  const done = new Promise<number>((resolve, reject) => {
    let didMatch = document.querySelector(selector) !== null;
    let isReached = false;
    let timer: number | undefined;
    const onPainted = (): void => {
      const atMs = Date.now();
      clearTimeout(timer);
      timer = window.setTimeout(() => resolve(atMs), limits.quietMs);
    };
    const observer = new MutationObserver((records) => {
      const matches = document.querySelector(selector) !== null;
      const element = isReached && picture !== undefined ? document.querySelector(picture) : null;
      if ((matches && !didMatch) || records.some(({ target }) => element?.contains(target))) {
        isReached = true;
        clearTimeout(timer);
        requestAnimationFrame(() => setTimeout(onPainted));
      }
      didMatch = matches;
    });
    observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
    setTimeout(() => reject(new Error(`The page did not show ${selector}.`)), limits.timeoutMs);
    queueMicrotask(() => void Promise.allSettled([done]).then(() => observer.disconnect()));
  });
  return { done };
}

/** Runs in a page. Records the times at which a lesson's playback starts and stops, until `stop` is called. */
function watchRoom() {
  const toggledAtMs: number[] = [];
  const timer = setInterval(() => {
    const { running, paused, speed } = window.quorate.status();
    const isWatched = document.querySelector('.scene[data-running=true]') !== null;
    const isPlaying = running && !paused && speed < 1 && isWatched;
    if (Number(isPlaying) !== toggledAtMs.length % 2) toggledAtMs.push(Date.now());
  }, 20);
  const stop = () => {
    clearInterval(timer);
    return {
      toggledAtMs,
      roundTrips: window.quorate.room().tabs.flatMap(({ roundTripMs }) => roundTripMs ?? []),
    };
  };
  return { stop };
}

/** Returns whether Linux has a runnable thread other than this one. */
function isMachineBusy(): boolean {
  return Number(/(\d+)\//.exec(readFileSync('/proc/loadavg', 'utf8'))?.[1]) > 1;
}

/** Presses the buttons, and measures the time until every page shows the goal. `member` is already in the room. */
export async function measureWait(
  buttons: readonly Locator[],
  pages: readonly Page[],
  goal: Goal,
  member: Page,
): Promise<Wait> {
  await sleep(quietMs);
  for (const button of buttons) await button.click({ trial: true });
  const handles = await Promise.all(
    buttons.map((button) => button.evaluateHandle((element: HTMLElement) => element)),
  );
  const watchers = await Promise.all(
    pages.map((page) => page.evaluateHandle(watchGoal, { ...goal, quietMs, timeoutMs })),
  );
  const room = await member.evaluateHandle(watchRoom);
  const samples: { atMs: number; isBusy: boolean }[] = [];
  const sampler = setInterval(
    () => samples.push({ atMs: Date.now(), isBusy: isMachineBusy() }),
    sampleEveryMs,
  );
  const startMs = Date.now();
  const [paintedAtMs] = await Promise.all([
    Promise.all(watchers.map((watcher) => watcher.evaluate(({ done }) => done))),
    ...handles.map((handle) => handle.evaluate((element) => element.click())),
  ]).finally(() => clearInterval(sampler));
  const endMs = Math.max(...paintedAtMs);
  const { toggledAtMs, roundTrips } = await room.evaluate(({ stop }) => stop());
  const wait = {
    totalMs: endMs - startMs,
    playbackMs: 0,
    busyMs: 0,
    idleMs: 0,
    roundTripMs: median(roundTrips),
  };
  let fromMs = startMs;
  for (const { atMs, isBusy } of samples) {
    const isPlaying = toggledAtMs.filter((ms) => ms <= atMs).length % 2 === 1;
    const toMs = Math.min(atMs, endMs);
    wait[isPlaying ? 'playbackMs' : isBusy ? 'busyMs' : 'idleMs'] += toMs - fromMs;
    fromMs = toMs;
  }
  return wait;
}
