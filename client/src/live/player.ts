import { nextUint32, seedRandom, shuffled } from '@quorate/shared/core';
import { recall, remember } from '../choices.js';
import { nameOf } from '../exercises/index.js';
import type { TakenHome } from '../solo/taken-home.js';
import { classFromHome, type VirtualClass } from '../solo/virtual-class.js';

/** Under this key the browser keeps the name of whoever plays alone here. */
const nameKey = 'quorate.alone.name';

export function playerName(): string {
  return recall(nameKey) ?? '';
}

/** Answers with the name as answers and addresses have it; empty: of nobody. */
export function rememberPlayer(typed: string): string {
  const name = nameOf(typed);
  remember(nameKey, name === '' ? null : name);
  return name;
}

/**
 * The class that was taken home, as it is for whoever has this name: how long its messages take, and in homework who plays whom. So "crash Fox" tells a
 * friend nothing, and "crash who said it" does.
 */
export function classOfPlayer(home: TakenHome, name: string): VirtualClass {
  const chance = seedRandom(1, name);
  const seed = nextUint32(chance);
  if (home.homework === null) return classFromHome(home, seed);
  const names = shuffled(
    chance,
    home.nodes.map((node) => node.name),
  );
  const nodes = home.nodes.map((node, i) => ({ ...node, name: names[i] ?? node.name }));
  return classFromHome({ ...home, nodes }, seed);
}
