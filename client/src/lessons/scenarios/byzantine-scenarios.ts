import type { ByzantineStrategy } from '@quorate/shared/faults';
import { getRunId, requireControl } from '../../cluster/cluster.js';
import { getByzantineKnowledge } from '../../features/polls/byzantine-knowledge.js';
import { submitPresetMessages } from '../../features/polls/close-poll.js';
import { waitForCondition } from '../../features/polls/scenario-pauses.js';
import { countColludersNeededToBreakSafety } from '../../features/polls/templates/index.js';
import { getQuorumConfig } from '../../screens/quorum.js';
import type { Stores } from '../../stores/index.js';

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
  stores: Stores<'cluster' | 'room' | 'viewStore' | 'roster' | 'commands'>,
  scenario: ByzantineScenario,
  leader: string,
): Promise<void> {
  const { cluster, viewStore, roster } = stores;
  const run = getRunId(cluster);
  const before = cluster.byzantineNodes.value.filter(({ ended, canEnd }) => !ended && canEnd);
  for (const node of new Set(before.map((byzantineNode) => byzantineNode.node)))
    await requireControl(cluster).byzantine.remove(node, undefined, run);
  const makeByzantine = async (nodes: readonly string[], strategy: ByzantineStrategy): Promise<void> => {
    for (const node of nodes) await requireControl(cluster).byzantine.add(node, strategy, { run });
  };
  const others = roster.nodes.value.filter((node) => node !== roster.self?.id);
  switch (scenario) {
    case 'equivocation': {
      await makeByzantine([leader], 'equivocating');
      // Commands that one tab submits together form one request and cannot be reordered, so wait for the
      // first to commit before submitting the second.
      const { committed } = viewStore.now.value.narration;
      submitPresetMessages(stores, 1);
      await waitForCondition(stores, (context) => context.narration.committed !== committed);
      return submitPresetMessages(stores, 1, 1);
    }
    case 'silent':
      return makeByzantine(sample(others, 1), 'silent');
    case 'collusion': {
      const colluders = sample(
        others.filter((node) => node !== leader),
        countColludersNeededToBreakSafety(getQuorumConfig(stores)) - 1,
      );
      return makeByzantine([leader, ...colluders], 'colluding');
    }
  }
}

/**
 * Returns the running scenario with secret Byzantine nodes that this tab started. Returns null once those
 * nodes are revealed or are correct again.
 */
export function getActiveSecretScenario(
  stores: Stores<'cluster' | 'viewStore' | 'roster' | 'commands'>,
): 'silent' | 'collusion' | null {
  const { viewStore, commands } = stores;
  const scenario = commands.scenarioName.value;
  if ((scenario !== 'silent' && scenario !== 'collusion') || viewStore.past.shown.value !== null) return null;
  const { secret, hasDiverged } = getByzantineKnowledge(stores);
  const strategy = scenario === 'silent' ? 'silent' : 'colluding';
  return !hasDiverged && [...secret.values()].flat().includes(strategy) ? scenario : null;
}

function sample(nodes: readonly string[], count: number): readonly string[] {
  const rest = [...nodes];
  return Array.from({ length: count }).flatMap(() => rest.splice(Math.floor(Math.random() * rest.length), 1));
}
