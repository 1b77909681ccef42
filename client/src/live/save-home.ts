import type { NodeId } from '@quorate/shared/core';
import type { Room } from '../room/index.js';
import { type TakeHomeOptions, takeHome, writeHome } from '../solo/take-home.js';
import type { TakenHome } from '../solo/taken-home.js';
import type { HomeOptions, HomeTexts, SavedHome } from '../views/index.js';
import { blankPage, pageWith } from './home-page.js';
import { animalsIn, stillKey } from './stills.js';

/** Who has told nothing by then sleeps: it is left out. */
const asleepAfterMs = 5_000;
const toldWithinMs = 15_000;
/** Each node is written down a third of a second after the last thing that happened to it, and that has to come here. */
const sameForMs = 800;
const lookEveryMs = 100;

/** Makes a page of the run that this tab looks at, as it stands still. Rejects with what to do where that can't be. */
export async function saveHome(
  room: Room | null,
  texts: HomeTexts,
  { homework = null, still = null }: HomeOptions = {},
  folder?: URL,
): Promise<SavedHome> {
  const stills = room?.trace.images.stills ?? [];
  // After the end tabs close one by one: who was there at the end comes along.
  const isStill = room?.runInView?.paused === true && room.document?.ended !== true;
  // Who comes too late has what all saw last.
  const run = (stills.find((each) => stillKey(each) === still) ?? (isStill ? undefined : stills.at(-1)))?.run;
  if (room === null || (run === undefined && !isStill)) throw new Error(texts.runs);
  const animalOf = animalsIn(room, texts.animals, (run ?? room.runInView)?.servers ?? []);
  // At once: the laptop that has the page may be about to leave.
  const [taken, blank] = await Promise.all([
    told(room, animalOf, run === undefined ? {} : { run }),
    blankPage(texts, folder),
  ]);
  if (taken === null) throw new Error(texts.late);
  const name = animalOf(room.self);
  const { page, link } = pageWith(blank, writeHome({ ...taken, homework }), texts);
  const file = URL.createObjectURL(new Blob([page], { type: 'text/html' }));
  return {
    name,
    file,
    fileName: `quorate-${homework === null ? name : 'homework'}.html`,
    link,
    away: taken.nodes.filter(({ was }) => was === 'closed').map((node) => node.name),
  };
}

async function told(
  room: Room,
  nameOf: (node: NodeId) => string,
  options: TakeHomeOptions,
): Promise<TakenHome | null> {
  const startMs = performance.now();
  let since = { seen: '', ms: startMs };
  for (;;) {
    const nowMs = performance.now();
    const taken = takeHome(room, nameOf, { ...options, isLate: nowMs - startMs > asleepAfterMs });
    if (taken !== null && taken.seen !== since.seen) since = { seen: taken.seen, ms: nowMs };
    if (taken !== null && nowMs - since.ms >= sameForMs) return taken.home;
    if (nowMs - startMs > toldWithinMs) return null;
    await new Promise((resolve) => setTimeout(resolve, lookEveryMs));
  }
}
