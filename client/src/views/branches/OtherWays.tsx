import { runStrings } from '../../strings/index.js';
import type { Done, FreeLab } from '../app.js';
import { Button } from '../parts/Button.js';
import { useScreen } from '../screen.js';
import { sayDone } from './say-done.js';

/** Number of recent actions that the user can choose to omit. */
const doneMax = 12;

/**
 * The buttons that create a playground branch: undo, omit an action, or continue from the displayed time.
 * They are disabled rather than hidden, so that a double click cannot hit a button that has moved.
 */
export function OtherWays({ lab }: { readonly lab: FreeLab }) {
  const screen = useScreen();
  const text = runStrings.value.branches;
  const past = screen.store.past.shown.value;
  // Subscribe to `branches`, which changes with every action.
  void lab.branches.value;
  const done = lab.done();
  const last = done.at(-1);
  const isDone = last !== undefined;
  return (
    <div class="buttons">
      <Button
        off={isDone ? null : text.nothingDone}
        title={isDone ? `${sayDone(screen, last)} (Z)` : ''}
        onClick={() => screen.act(() => lab.undo())}
      >
        {text.undo}
      </Button>
      <LeaveOut lab={lab} done={done.filter(({ action }) => action !== 'start' && action !== 'stop')} />
      <Button
        off={past === null ? text.goBackFirst : null}
        title={text.goOnTitle}
        onClick={() => past !== null && screen.act(() => lab.goOnFrom(past.localMs))}
      >
        {text.goOn}
      </Button>
    </div>
  );
}

function LeaveOut({ lab, done }: { readonly lab: FreeLab; readonly done: readonly Done[] }) {
  const screen = useScreen();
  const text = runStrings.value.branches;
  return (
    <select
      class="button without"
      value=""
      disabled={done.length === 0}
      aria-label={text.withoutTitle}
      title={done.length === 0 ? text.nothingDone : text.withoutTitle}
      onChange={({ currentTarget }) => {
        const left = done[Number(currentTarget.value)];
        if (left !== undefined) screen.act(() => lab.leaveOut(left));
      }}
    >
      <option value="">{text.without}</option>
      {done
        .map((each, i) => (
          <option key={i} value={i}>
            {sayDone(screen, each)}
          </option>
        ))
        .slice(-doneMax)}
    </select>
  );
}
