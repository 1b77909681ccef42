import type { Strategy } from '@quorate/shared/faults';
import { tooMany } from '../../story/index.js';
import { sayWords } from '../ask/go-on.js';
import { knownLies } from '../ask/known-lies.js';
import { comesTo } from '../ask/stops.js';
import { quorumOf } from '../quorum.js';
import type { Screen } from '../screen.js';

/** The scenarios with secret Byzantine nodes. Each name is also the key of its button's label. */
export const liarStories = ['liar', 'silent', 'conspiracy'] as const;
export type LiarStory = (typeof liarStories)[number];

/**
 * Secretly makes nodes Byzantine for a scenario, after restoring those of the previous one. Equivocation
 * needs the leader, because only it orders requests. Other nodes are chosen at random and never include this
 * tab's own.
 */
export async function drawLiars(screen: Screen, story: LiarStory, leader: string): Promise<void> {
  const { lies } = screen.app.quorate;
  const { run } = screen;
  const before = (screen.app.room.value?.liars ?? []).filter(({ ended, mayEnd }) => !ended && mayEnd);
  for (const node of new Set(before.map((liar) => liar.node))) await lies.remove(node, undefined, run);
  const lie = async (nodes: readonly string[], strategy: Strategy): Promise<void> => {
    for (const node of nodes) await lies.add(node, strategy, { run });
  };
  const others = screen.nodes.value.filter((node) => node !== screen.self?.id);
  switch (story) {
    case 'liar': {
      await lie([leader], 'equivocating');
      // Commands that one tab submits together form one request and cannot be reordered, so wait for the
      // first to commit before submitting the second.
      const { decided } = screen.store.now.value.story;
      sayWords(screen, 1);
      await comesTo(screen, (scene) => scene.story.decided !== decided);
      return sayWords(screen, 1, 1);
    }
    case 'silent':
      return lie(drawn(others, 1), 'silent');
    case 'conspiracy': {
      const club = drawn(
        others.filter((node) => node !== leader),
        tooMany(quorumOf(screen)) - 1,
      );
      return lie([leader, ...club], 'colluding');
    }
  }
}

/** Returns the scenario started on this screen while its fault is active and still secret, or null. Reads signals. */
export function activeSecretScenario(screen: Screen): 'silent' | 'conspiracy' | null {
  const story = screen.story.value;
  if ((story !== 'silent' && story !== 'conspiracy') || screen.store.past.shown.value !== null) return null;
  const { secret, areApart } = knownLies(screen);
  const strategy = story === 'silent' ? 'silent' : 'colluding';
  return !areApart && [...secret.values()].flat().includes(strategy) ? story : null;
}

function drawn(nodes: readonly string[], count: number): readonly string[] {
  const rest = [...nodes];
  return Array.from({ length: count }).flatMap(() => rest.splice(Math.floor(Math.random() * rest.length), 1));
}
