import { ActionButton } from '../../screens/actions/action.js';
import { saveParticipation } from './participation.js';
import { savePollResults } from './poll-results.js';

/** The home page's buttons for the results that this browser has kept from earlier classes. */
export function SaveButtons() {
  return (
    <>
      <ActionButton action={savePollResults} />
      <ActionButton action={saveParticipation} />
    </>
  );
}
