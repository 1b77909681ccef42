import type { MemberInfo } from '../../../api/types.js';
import { assignUniqueNames } from '../../../room/index.js';
import { commonText } from '../../../ui/text/common.text.js';
import type { Stores } from '../../../workbench/stores/index.js';

/**
 * Returns the admitted members under distinct names, or none in a student's tab. A modified tab can pose as a projector,
 * or take a classmate's name and send no record. Participants keep the names that the other screens show.
 */
export function listNamedMembers(room: Stores['room']): MemberInfo[] {
  // The signals lag behind the room, in which this tab may just have been dismissed.
  const info = room?.api.room();
  if (room === null || !(info?.host || info?.coHost)) return [];
  const participants = new Set(info.tabs.flatMap(({ id, watching }) => (watching ? [] : id)));
  // A founder's key stays valid after they have continued in another browser, but is not another person.
  const members = room.api.members
    .list()
    .filter(({ id, connected }) => connected || !info.replaced.some(({ node }) => node === id));
  const names = assignUniqueNames(
    members
      .map(({ id, name, watching }) => ({ id, name: watching ? commonText.value.watcher : name }))
      .sort((a, b) => Number(participants.has(b.id)) - Number(participants.has(a.id))),
  );
  return members.map((member) => ({ ...member, name: names.get(member.id) ?? member.name }));
}
