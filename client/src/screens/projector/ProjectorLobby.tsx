import { useRoom, useRoster } from '../../stores/index.js';
import { getGroups } from '../../stores/room.js';
import { tabName } from '../../stores/roster.js';
import { groupText } from '../../stores/text.js';
import { QrCode } from '../../ui/QrCode.js';
import { narrationText } from '../cluster/headline/text.js';
import { formatRoomCode, useInvite } from '../lobby/invite/invite.js';
import { lobbyText } from '../lobby/text.js';
import './projector.css';

/** The projector view of the lobby, which shows how to join and lists the participants with their groups. */
export function ProjectorLobby() {
  const room = useRoom();
  const roster = useRoster();
  const text = lobbyText.value;
  const invite = useInvite();
  const here = roster.tabs.filter(({ presence, watching }) => presence === 'here' && !watching);
  return (
    <main class="projector-lobby">
      <section>
        <h1>{text.scan}</h1>
        <QrCode text={invite.link} label={invite.link} />
        <p>
          {text.orOpen} <strong>{invite.address}</strong>
        </p>
        <p>
          {text.andType} <strong class="code">{formatRoomCode(invite.code)}</strong>
        </p>
      </section>
      <section aria-live="polite">
        <h2>{narrationText.value.joinedCount(here.length)}</h2>
        <ul>
          {here.map((tab) => {
            const group = getGroups(room).find(({ voters }) => voters.includes(tab.id));
            return (
              <li key={tab.id}>
                {tabName(tab)} {group !== undefined && <small>{groupText.value.name(group.number)}</small>}
              </li>
            );
          })}
        </ul>
      </section>
    </main>
  );
}
