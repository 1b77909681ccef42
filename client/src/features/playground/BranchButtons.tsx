import type { TimedAction } from '@quorate/shared/simulator';
import type { ClusterRewind } from '../../cluster/cluster.js';
import type { Action } from '../../screens/actions/action.js';
import { ActionButton } from '../../screens/actions/action.js';
import { useCluster, useCommands, useRoster, useViewStore } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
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
  shortcut: { keys: ['z'], help: () => branchesText.value.undoShortcut },
  isAvailable: ({ cluster }) => cluster.rewind !== null,
  disabledReason: ({ cluster }) =>
    cluster.rewind?.actions.value.length === 0 ? branchesText.value.nothingDone : null,
  perform: ({ cluster, commands }) => commands.act(async () => cluster.rewind?.undo()),
};

/**
 * The buttons that create a branch (an alternative history) of the simulation, for example by undoing an
 * action.
 *
 * Unavailable buttons are disabled rather than hidden, so that the others do not move between two clicks.
 */
export function BranchButtons({ rewind }: { readonly rewind: ClusterRewind }) {
  const viewStore = useViewStore();
  const commands = useCommands();
  const text = branchesText.value;
  const past = viewStore.past.shown.value;
  return (
    <div class="buttons">
      <ActionButton action={undoLastAction} />
      <OmitActionSelect
        rewind={rewind}
        actions={rewind.actions.value.filter(({ action }) => action.type !== 'stop')}
      />
      <Button
        disabledReason={past === null ? text.goBackFirst : null}
        title={text.branchHereTitle}
        onClick={() => past !== null && commands.act(() => rewind.branchAt(past.localMs))}
      >
        {text.branchHere}
      </Button>
    </div>
  );
}

function OmitActionSelect({
  rewind,
  actions,
}: {
  readonly rewind: ClusterRewind;
  readonly actions: readonly TimedAction[];
}) {
  const cluster = useCluster();
  const roster = useRoster();
  const commands = useCommands();
  const text = branchesText.value;
  return (
    <select
      class="button omit-action"
      value=""
      disabled={actions.length === 0}
      aria-label={text.withoutTitle}
      title={actions.length === 0 ? text.nothingDone : text.withoutTitle}
      onChange={({ currentTarget }) => {
        const left = actions[Number(currentTarget.value)];
        if (left !== undefined) commands.act(() => rewind.branchWithout(left));
      }}
    >
      <option value="">{text.without}</option>
      {actions
        .map((each, i) => (
          <option key={i} value={i}>
            {describeAction({ cluster, roster }, each.action)}
          </option>
        ))
        .slice(-maxListedActions)}
    </select>
  );
}
