import { maxGroupMembers } from '../../../api/seating.js';
import type { GroupWork } from '../../../api/types.js';
import { LinkingPage } from '../../lobby/LinkingPage.js';
import { LeaveButton } from '../../lobby/WaitingPanel.js';
import { seatsText } from './text.js';

/** The page of a friend who has no seat in a study group yet. */
export function SeatWait({ work }: { readonly work: GroupWork }) {
  const text = seatsText.value;
  if (work.groups.every(({ members }) => members.length < maxGroupMembers)) return <LinkingPage />;
  return (
    <main class="home">
      <h1>{text.full}</h1>
      <p class="intro" role="status">
        {text.fullDetail(maxGroupMembers)}
      </p>
      <div>
        <LeaveButton />
      </div>
    </main>
  );
}
