import { messageStepKinds } from '@quorate/shared/runtime';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import { ActionButton } from '../../workbench/actions/action.js';
import { outOfOrderDisabledReason, stepMessage } from '../../workbench/inspector/node-actions.js';
import { usePlayground } from './context.js';
import { stepViewedMessage } from './past-message.js';
import { branchesText } from './text.js';

/**
 * The buttons that deliver, drop or otherwise act on a message while the user views an earlier time. Each one
 * starts a new branch of the simulation.
 */
export function PastMessageButtons({ message }: { readonly message: TrackedMessage }) {
  const playground = usePlayground();
  if (playground === null) return null;
  return (
    <>
      {messageStepKinds.map((how) => (
        <ActionButton
          key={how}
          action={{
            ...stepMessage(how, message),
            disabledReason: (stores) => outOfOrderDisabledReason(stores, message),
            perform: () => stepViewedMessage(playground, message, how),
          }}
        />
      ))}
      <p class="hint">{branchesText.value.startsBranch}</p>
    </>
  );
}
