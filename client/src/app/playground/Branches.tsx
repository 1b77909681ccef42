import { type ClusterRewind, requireControl } from '../../cluster/cluster.js';
import { Button } from '../../ui/Button.js';
import { Submenu } from '../../ui/Menu.js';
import { type Action, ActionButton } from '../../workbench/actions/action.js';
import { useStores } from '../../workbench/stores/index.js';
import { describeAction, getBranchLabel } from './describe-action.js';
import { branchesText } from './text.js';
import './playground.css';
import { type MessageStepKind, messageStepKinds } from '@quorate/runtime';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import { Notice } from '../../ui/Notice.js';
import {
  createMessageStep,
  outOfOrderDisabledReason,
  stepMessage,
} from '../../workbench/inspector/actions.js';
import { type PlaygroundState, usePlayground } from './context.js';
import { useFocusAfterRemount } from './use-focus-after-remount.js';

/** Number of recent user actions that the menu lists. Choosing one replays the simulation without it. */
const maxListedActions = 12;

export const undoLastAction: Action = {
  label: () => branchesText.value.undo,
  title: (stores) => {
    const last = stores.cluster.rewind?.actions.value.at(-1);
    return last === undefined ? '' : `${describeAction(stores, last.action)} (Z)`;
  },
  shortcut: { keys: ['z', 'Ctrl+Z'], help: () => branchesText.value.undoShortcut },
  isAvailable: ({ cluster }) => cluster.rewind !== null,
  disabledReason: ({ cluster }) =>
    cluster.rewind?.actions.value.length === 0 ? branchesText.value.nothingDone : null,
  perform: ({ cluster, commands }) => commands.act(async () => cluster.rewind?.undo()),
};

/** Creates a branch (an alternative history) of the simulation from the displayed time. */
export const branchHere: Action = {
  label: () => branchesText.value.branchHere,
  title: () => branchesText.value.branchHereHint,
  isAvailable: ({ cluster, viewStore }) => cluster.rewind !== null && viewStore.past.shown.value !== null,
  perform: ({ cluster, viewStore }) => cluster.rewind?.branchAt(viewStore.localNowMs()),
};

/** The submenu that takes back one of the user's actions in a new branch. */
export function UndoMenu({ rewind }: { readonly rewind: ClusterRewind }) {
  const stores = useStores();
  const text = branchesText.value;
  const actions = rewind.actions.value;
  if (actions.length === 0) return null;
  const listed = actions.filter(({ action }) => action.type !== 'stop').slice(-maxListedActions);
  return (
    <Submenu title={text.undoMenu}>
      <ActionButton action={undoLastAction} />
      <p class="hint">{text.undoHint}</p>
      <hr />
      <p class="hint">{text.withoutHint}</p>
      {listed.toReversed().map((each, i) => (
        <Button key={i} onClick={() => stores.commands.act(() => rewind.branchWithout(each))}>
          {text.leftOut(describeAction(stores, each.action))}
        </Button>
      ))}
    </Submenu>
  );
}

/** The submenu that shows another of the playground's branches (alternative histories of a simulation). */
export function BranchMenu() {
  const stores = useStores();
  const { rewind } = stores.cluster;
  if (rewind === null || rewind.branches.value.length < 2) return null;
  return (
    <Submenu title={branchesText.value.title}>
      {rewind.branches.value.map((branch) => (
        <Button
          key={branch.id}
          pressed={branch.isShown}
          onClick={() => stores.commands.act(() => rewind.show(branch.id))}
        >
          {getBranchLabel(stores, branch)}
        </Button>
      ))}
    </Submenu>
  );
}

/** Takes the focus and names the branch when another is shown, and warns if the run no longer fits in the URL. */
export function BranchNotices() {
  const stores = useStores();
  const playground = usePlayground();
  const ref = useFocusAfterRemount<HTMLParagraphElement>();
  const shown = stores.cluster.rewind?.branches.value.find(({ isShown }) => isShown);
  return (
    <>
      <p class="visually-hidden" tabIndex={-1} ref={ref}>
        {shown && getBranchLabel(stores, shown)}
      </p>
      {playground?.isTooLong.value && (
        <Notice>
          <p>{branchesText.value.tooLong}</p>
        </Notice>
      )}
    </>
  );
}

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
