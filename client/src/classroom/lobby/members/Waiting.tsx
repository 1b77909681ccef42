import { useState } from 'preact/hooks';
import type { MembersApi } from '../../../api/types.js';
import { Notice } from '../../../ui/Notice.js';
import { redact } from '../../../ui/redaction/redact.js';
import { type Action, ActionButton, controlRoom } from '../../../workbench/actions/action.js';
import { useRoom } from '../../../workbench/stores/index.js';
import { getRoomInfo } from '../../../workbench/stores/room.js';
import { membersText } from '../text.js';
import './members.css';

type Applicant = ReturnType<MembersApi['waiting']>[number];

function getName({ name, watching }: Applicant): string {
  // The teacher's own projector is admitted automatically, so a waiting page must not look like it.
  return watching ? membersText.value.spectator : redact(name);
}

/** Admits only the applicants on screen. */
function admit(applicants: readonly Applicant[]): Action {
  const [first, second] = applicants;
  return {
    label: () =>
      first && !second
        ? membersText.value.admit(getName(first))
        : membersText.value.admitAll(applicants.length),
    perform: controlRoom(({ members }) => members.admit(applicants.map(({ id }) => id))),
  };
}

/** The waiting list in a dialog. */
export function WaitingApplicants() {
  const waiting = useRoom()?.waiting.value ?? [];
  if (waiting.length === 0) return null;
  return (
    <fieldset class="members-selection members-waiting">
      <legend>{membersText.value.waiting(waiting.length)}</legend>
      {waiting.length > 1 && <ActionButton action={{ ...admit(waiting), kind: () => 'main' }} />}
      {waiting.map((applicant) => (
        <ActionButton key={applicant.id} action={admit([applicant])} />
      ))}
    </fieldset>
  );
}

/** Asks the host and the co-hosts about those who have typed the code on a public server. A locked room does not ask. */
export function AdmissionPrompt() {
  const room = useRoom();
  const [ignored, setIgnored] = useState<readonly string[]>([]);
  const waiting = room?.waiting.value ?? [];
  const asking = waiting.filter(({ id }) => !ignored.includes(id));
  if (asking.length === 0 || getRoomInfo(room)?.locked) return null;
  return (
    <Notice kind="request" onClose={() => setIgnored(waiting.map(({ id }) => id))}>
      <p class="members-asking">{membersText.value.wantToJoin(asking.map(getName))}</p>
      {/* A new key replaces the button, so a press that began on one name cannot admit anyone else. */}
      <ActionButton
        key={asking.length === 1 ? asking[0]?.id : 'all'}
        action={{ ...admit(asking), kind: () => 'main' }}
      />
    </Notice>
  );
}
