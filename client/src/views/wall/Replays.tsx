import { computed, effect, untracked } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { timeOf } from '../../story/index.js';
import { type Screen, useScreen } from '../screen.js';

/** Has this wall follow what is looked back at elsewhere, as long as it is one. */
export function Replays() {
  const screen = useScreen();
  useEffect(() => followReplays(screen), [screen]);
  return null;
}

/** Has this wall show what host or co-host looks back at on another tab. Answers with a function that ends it. */
export function followReplays(screen: Screen): () => void {
  const { store, app, self } = screen;
  const replayed = computed(() => {
    const told = app.room.value?.replayed ?? null;
    if (told === null || told.by === self?.id) return null;
    const view = store.now.value;
    // A wall that was opened a moment ago hears first what there is to show.
    const last = view.run === told.run ? view.story.moments[Math.floor(told.to)] : undefined;
    return last === undefined ? null : { ...told, lastAtMs: last.atMs };
  });
  // It hears that node by node: a moment may still come in before the one that a place is counted to.
  const serial = computed(() => replayed.value && `${replayed.value.serial} ${replayed.value.lastAtMs}`);
  let shows = false;
  return effect(() => {
    if (serial.value === null && !shows) return;
    shows = serial.value !== null;
    untracked(() => {
      const told = replayed.value;
      if (told === null) return store.past.show(null);
      const { moments } = store.told.peek().story;
      const time = (place: number): number => timeOf(moments, place, store.liveMs());
      store.past.replay(time(told.from), time(told.to), told.forMs);
    });
  });
}
