import type { ByzantineStrategy } from '@quorate/shared/faults';
import { minColludersToBreakSafety } from '../../narration/index.js';
import { byzantineKnowledgeOf } from '../polls/byzantine-knowledge.js';
import { submitPresets } from '../polls/close-poll.js';
import { waitForCondition } from '../polls/scenario-pauses.js';
import { quorumOf } from '../quorum.js';
import type { Screen } from '../screen.js';

/** The scenarios with secret Byzantine nodes. Each name is also the key of its button's label. */
export const byzantineScenarios = ['equivocation', 'silent', 'collusion'] as const;
export type ByzantineScenario = (typeof byzantineScenarios)[number];

/**
 * Secretly makes nodes Byzantine for a scenario, after restoring those of the previous one. Equivocation
 * needs the leader, because only it orders requests. Other nodes are chosen at random and never include this
 * tab's own.
 */
export async function startByzantineScenario(
  screen: Screen,
  scenario: ByzantineScenario,
  leader: string,
): Promise<void> {
  const { byzantine } = screen.app.quorate;
  const { run } = screen;
  const before = (screen.app.room.value?.byzantineNodes ?? []).filter(
    ({ ended, canEnd }) => !ended && canEnd,
  );
  for (const node of new Set(before.map((byzantineNode) => byzantineNode.node)))
    await byzantine.remove(node, undefined, run);
  const makeByzantine = async (nodes: readonly string[], strategy: ByzantineStrategy): Promise<void> => {
    for (const node of nodes) await byzantine.add(node, strategy, { run });
  };
  const others = screen.nodes.value.filter((node) => node !== screen.self?.id);
  switch (scenario) {
    case 'equivocation': {
      await makeByzantine([leader], 'equivocating');
      // Commands that one tab submits together form one request and cannot be reordered, so wait for the
      // first to commit before submitting the second.
      const { committed } = screen.store.now.value.narration;
      submitPresets(screen, 1);
      await waitForCondition(screen, (context) => context.narration.committed !== committed);
      return submitPresets(screen, 1, 1);
    }
    case 'silent':
      return makeByzantine(sample(others, 1), 'silent');
    case 'collusion': {
      const colluders = sample(
        others.filter((node) => node !== leader),
        minColludersToBreakSafety(quorumOf(screen)) - 1,
      );
      return makeByzantine([leader, ...colluders], 'colluding');
    }
  }
}

/** Returns the scenario started on this screen while its fault is active and still secret, or null. Reads signals. */
export function activeSecretScenario(screen: Screen): 'silent' | 'collusion' | null {
  const scenario = screen.scenarioName.value;
  if ((scenario !== 'silent' && scenario !== 'collusion') || screen.store.past.shown.value !== null)
    return null;
  const { secret, hasDiverged } = byzantineKnowledgeOf(screen);
  const strategy = scenario === 'silent' ? 'silent' : 'colluding';
  return !hasDiverged && [...secret.values()].flat().includes(strategy) ? scenario : null;
}

function sample(nodes: readonly string[], count: number): readonly string[] {
  const rest = [...nodes];
  return Array.from({ length: count }).flatMap(() => rest.splice(Math.floor(Math.random() * rest.length), 1));
}
