import type { MessageStepKind } from '@quorate/runtime';
import { requireControl } from '../../cluster/cluster.js';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import { createMessageStep } from '../../workbench/inspector/node-actions.js';
import type { PlaygroundState } from './context.js';

/**
 * Delivers, drops or otherwise acts on an in-flight message in the playground, as `how` specifies. If the
 * user is viewing an earlier time, it first branches the simulation at that time.
 */
export async function stepViewedMessage(
  playground: PlaygroundState,
  flight: TrackedMessage,
  how: MessageStepKind,
): Promise<void> {
  const { cluster, viewStore } = playground.stores;
  const past = viewStore.past.shown.peek();
  if (past !== null) await cluster.rewind?.branchAt(past.localMs);
  const { cluster: shown, commands } = playground.stores;
  commands.act(() => requireControl(shown).step(createMessageStep(how, flight)));
}
