import { findOutcome, initialProgress } from '../../../activities/lab/progress.js';
import type { GroupActivity, GroupInfo } from '../../../api/types.js';
import { getNameInitial } from '../../../ui/initial.js';
import { useRoom, useStores } from '../../../workbench/stores/index.js';
import { groupText } from '../../../workbench/stores/text.js';
import { describeActivity, findAssignedLab, getCurrentRound, hasFinished } from '../activity.js';
import { showGroupPage } from '../group-page.js';
import { formatMemberNames, getMemberName } from '../names.js';
import { groupStatusText } from '../text.js';
import type { GroupStatus } from './group-status.js';
import './overview.css';

type Props = { readonly activity: GroupActivity; readonly group: GroupInfo };

/** One group in the overview. Selecting it opens the group. */
export function GroupRow({ activity, group, status }: Props & { readonly status: GroupStatus }) {
  const stores = useStores();
  const { number, members } = group;
  const name = groupText.value.name(number);
  return (
    <li class={`group-row ${status.kind}`}>
      <h2>
        {stores.navigation.isProjector ? (
          name
        ) : (
          <button type="button" onClick={() => showGroupPage(stores, { name: 'visit', number })}>
            {name}
          </button>
        )}
      </h2>
      <p class="group-row-members">{formatMemberNames(stores.room, members)}</p>
      <Nodes group={group} />
      {activity.kind !== 'protocol' && <Rounds activity={activity} group={group} />}
      <div class="group-status">
        <p>{status.headline}</p> {status.detail !== '' && <p>{status.detail}</p>}
      </div>
    </li>
  );
}

/** One disc for each member: filled for a voter, ringed for the leader, outlined for a client, and grey if the node is not up. */
function Nodes({ group: { members, report, isReporting } }: Pick<Props, 'group'>) {
  const room = useRoom();
  const run = report?.run ?? null;
  const isUp = (member: string): boolean =>
    isReporting && report?.members.find(({ id }) => id === member)?.availability === 'up';
  const getLook = (id: string): string => {
    if (!isUp(id)) return 'is-down';
    if (run?.byzantineNodes.includes(id)) return 'is-byzantine';
    if (run?.leader === id) return 'is-leader';
    return run === null || run.voters.includes(id) ? '' : 'is-client';
  };
  return (
    <div
      class="group-nodes"
      role="img"
      aria-label={groupStatusText.value.nodesUp(members.filter(isUp).length, members.length)}
    >
      {members.map((id) => (
        <span key={id} class={`group-node ${getLook(id)}`}>
          <span>{getNameInitial(getMemberName(room, id))}</span>
        </span>
      ))}
    </div>
  );
}

/** One bar for each round or step. A round that the group has not solved stays empty. */
function Rounds({ activity, group: { report } }: Props) {
  const lab = findAssignedLab(activity);
  const looks = describeActivity(activity).rounds.map((_, i) => {
    if (report === null) return '';
    const current = hasFinished(activity, report) ? Number.POSITIVE_INFINITY : getCurrentRound(report);
    const isDone = lab ? findOutcome(lab, report.lab ?? initialProgress, i + 1)?.isSolved : i + 1 < current;
    return isDone ? 'is-done' : i + 1 === current ? 'is-current' : '';
  });
  const doneCount = looks.filter((look) => look === 'is-done').length;
  return (
    <div
      class="group-rounds"
      role="img"
      aria-label={groupStatusText.value.roundsDone(doneCount, looks.length)}
    >
      {looks.map((look, i) => (
        <span key={i} class={`group-round ${look}`} />
      ))}
    </div>
  );
}
