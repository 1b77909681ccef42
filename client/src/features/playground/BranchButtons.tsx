import type { FreePlaygroundControls, PlaygroundAction } from '../../screens/app.js';
import { useScreen } from '../../screens/screen.js';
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
export function BranchButtons({ playground }: { readonly playground: FreePlaygroundControls }) {
  const screen = useScreen();
  const text = runStrings.value.branches;
  const past = screen.store.past.shown.value;
  // Subscribe to `branches`, which changes with every action.
  void playground.branches.value;
  const actions = playground.actions();
  const last = actions.at(-1);
  const hasActions = last !== undefined;
  return (
    <div class="buttons">
      <Button
        disabledReason={hasActions ? null : text.nothingDone}
        title={hasActions ? `${describeAction(screen, last)} (Z)` : ''}
        onClick={() => screen.act(() => playground.undo())}
      >
        {text.undo}
      </Button>
      <OmitActionSelect
        playground={playground}
        actions={actions.filter(({ action }) => action !== 'start' && action !== 'stop')}
      />
      <Button
        disabledReason={past === null ? text.goBackFirst : null}
        title={text.branchHereTitle}
        onClick={() => past !== null && screen.act(() => playground.branchAt(past.localMs))}
      >
        {text.branchHere}
      </Button>
    </div>
  );
}

function OmitActionSelect({
  playground,
  actions,
}: {
  readonly playground: FreePlaygroundControls;
  readonly actions: readonly PlaygroundAction[];
}) {
  const screen = useScreen();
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
        if (left !== undefined) screen.act(() => playground.branchWithout(left));
      }}
    >
      <option value="">{text.without}</option>
      {actions
        .map((each, i) => (
          <option key={i} value={i}>
            {describeAction(screen, each)}
          </option>
        ))
        .slice(-maxListedActions)}
    </select>
  );
}
