import type { ClusterAction, ClusterRewind } from '../../cluster/cluster.js';
import { useCluster, useCommands, useRoster, useViewStore } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { describeAction } from './describe-action.js';

/** Number of recent user actions that the menu lists. Choosing one replays the simulation without it. */
const maxListedActions = 12;

/**
 * The buttons that create a branch (an alternative history) of the simulation, for example by undoing an
 * action.
 *
 * Unavailable buttons are disabled rather than hidden, so that the others do not move between two clicks.
 */
export function BranchButtons({ rewind }: { readonly rewind: ClusterRewind }) {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const roster = useRoster();
  const commands = useCommands();
  const text = runStrings.value.branches;
  const past = viewStore.past.shown.value;
  // Subscribe to `branches`, which changes with every action.
  void rewind.branches.value;
  const actions = rewind.actions();
  const last = actions.at(-1);
  const hasActions = last !== undefined;
  return (
    <div class="buttons">
      <Button
        disabledReason={hasActions ? null : text.nothingDone}
        title={hasActions ? `${describeAction({ cluster, roster }, last)} (Z)` : ''}
        onClick={() => commands.act(() => rewind.undo())}
      >
        {text.undo}
      </Button>
      <OmitActionSelect
        rewind={rewind}
        actions={actions.filter(({ action }) => action !== 'start' && action !== 'stop')}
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
  readonly actions: readonly ClusterAction[];
}) {
  const cluster = useCluster();
  const roster = useRoster();
  const commands = useCommands();
  const text = runStrings.value.branches;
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
            {describeAction({ cluster, roster }, each)}
          </option>
        ))
        .slice(-maxListedActions)}
    </select>
  );
}
