import type { ByzantineStrategy } from '@quorate/shared/faults';
import { getByzantineKnowledge } from '../../features/polls/byzantine-knowledge.js';
import { submitPresetMessages } from '../../features/polls/close-poll.js';
import { waitForCondition } from '../../features/polls/scenario-pauses.js';
import { countColludersNeededToBreakSafety } from '../../features/polls/templates/index.js';
import { getQuorumConfig } from '../../screens/quorum.js';
import type { Screen } from '../../screens/screen.js';

/** The scenarios with secret Byzantine nodes. Each name is also the key of its button's label. */
export const byzantineScenarios = ['equivocation', 'silent', 'collusion'] as const;
export type ByzantineScenario = (typeof byzantineScenarios)[number];

/**
 * Starts a scenario that secretly makes some nodes Byzantine, and ends the previous scenario.
 *
 * The equivocation scenario uses the leader, because only the leader orders requests. Any other node is
 * chosen at random among the other tabs.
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
      submitPresetMessages(screen, 1);
      await waitForCondition(screen, (context) => context.narration.committed !== committed);
      return submitPresetMessages(screen, 1, 1);
    }
    case 'silent':
      return makeByzantine(sample(others, 1), 'silent');
    case 'collusion': {
      const colluders = sample(
        others.filter((node) => node !== leader),
        countColludersNeededToBreakSafety(getQuorumConfig(screen)) - 1,
      );
      return makeByzantine([leader, ...colluders], 'colluding');
    }
  }
}

/**
 * Returns the running scenario with secret Byzantine nodes that this tab started. Returns null once those
 * nodes are revealed or are correct again.
 */
export function getActiveSecretScenario(screen: Screen): 'silent' | 'collusion' | null {
  const scenario = screen.scenarioName.value;
  if ((scenario !== 'silent' && scenario !== 'collusion') || screen.store.past.shown.value !== null)
    return null;
  const { secret, hasDiverged } = getByzantineKnowledge(screen);
  const strategy = scenario === 'silent' ? 'silent' : 'colluding';
  return !hasDiverged && [...secret.values()].flat().includes(strategy) ? scenario : null;
}

function sample(nodes: readonly string[], count: number): readonly string[] {
  const rest = [...nodes];
  return Array.from({ length: count }).flatMap(() => rest.splice(Math.floor(Math.random() * rest.length), 1));
}
