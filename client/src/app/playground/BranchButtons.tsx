import type { ClusterRewind } from '../../cluster/cluster.js';
import { Button } from '../../ui/Button.js';
import { Submenu } from '../../ui/Menu.js';
import type { Action } from '../../workbench/actions/action.js';
import { ActionButton } from '../../workbench/actions/action.js';
import { useStores } from '../../workbench/stores/index.js';
import { describeAction } from './describe-action.js';
import { branchesText } from './text.js';
import './playground.css';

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
