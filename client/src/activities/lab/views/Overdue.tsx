import { Button } from '../../../ui/Button.js';
import { waitText } from '../../stage/text.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';
import './lab.css';

/** Names the members that an overdue or abandoned attempt has waited for, and offers to start again without them. */
export function Overdue({ view }: LabViewProps) {
  const text = labsText.value;
  const { driver, shared, act } = view;
  const { setback, attempt } = shared.progress;
  const nodes = setback?.nodes ?? driver.awaited.value;
  if (nodes === null || view.isPaused || attempt === 0) return null;
  const names = view.formatNames(nodes);
  const omitted = setback?.nodes ?? driver.membersToOmit;
  const wait = driver.isAwaitingMove ? text.awaitedMove(names) : waitText.value.overdue(names);
  return (
    <div class="lab-note lab-overdue">
      <p role="status">{setback === undefined ? wait : text.setbacks[setback.cause](names)}</p>
      {view.hasControls && (setback === undefined || setback.cause === 'timeout') && (
        <Button onClick={() => act(() => driver.restartWithout(omitted, shared.progress))}>
          {omitted.length === 0 ? text.simulate : text.restartWithout(names)}
        </Button>
      )}
    </div>
  );
}
