import { findFacts } from '@quorate/shared/facts';
import type { GroupInfo } from '../../api/types.js';
import { ballotsOfAll } from '../../story/index.js';
import { isolated, runStrings } from '../../strings/index.js';
import { written } from '../cover/written.js';
import { type Member, membersIn } from '../members.js';
import { firstApart } from '../model/contents.js';
import { isUp } from '../model/looks.js';
import { Button } from '../parts/Button.js';
import { Bolt, Crown, Pause, Play } from '../parts/icons.js';
import { Outcome } from '../parts/Outcome.js';
import { paceWords } from '../parts/PaceSlider.js';
import { protocolName } from '../parts/protocol-names.js';
import { wordsOf } from '../parts/protocol-words.js';
import { Sentence } from '../parts/Sentence.js';
import { profileOf } from '../protocols.js';
import { type Screen, useScreen } from '../screen.js';
import { GroupRing } from './GroupRing.js';

/** Shows every group as a card that opens the group when clicked. */
export function Overview() {
  const screen = useScreen();
  return (
    <main class="overview" aria-label={runStrings.value.groups.overview}>
      {screen.groups.map((group) => (
        <GroupCard key={group.run} group={group} />
      ))}
    </main>
  );
}

function GroupCard(props: { readonly group: GroupInfo }) {
  const screen = useScreen();
  const text = runStrings.value.groups;
  const { group } = props;
  const members = membersIn(screen, group);
  return (
    <article class={group.own ? 'panel group-card own' : 'panel group-card'}>
      <header>
        <h2>
          <button type="button" class="group-open" onClick={() => screen.showGroup(group.run)}>
            {text.name(group.number)}
          </button>
          {group.own && <small>{text.yours}</small>}
        </h2>
        <p>{protocolName(group.protocol)}</p>
      </header>
      <div class="group-arena">
        <GroupRing members={members} faults={group.faults} />
        {group.paused && (
          <p class="pace-mark paused">
            <Pause /> {runStrings.value.bar.paused}
          </p>
        )}
      </div>
      <footer>
        <div class="group-words">
          <GroupApart group={group} />
          <GroupState group={group} members={members} />
        </div>
        {screen.mayDrive && <PauseOne group={group} />}
      </footer>
    </article>
  );
}

type Props = { readonly group: GroupInfo; readonly members: readonly Member[] };

/**
 * Summarises a group's progress (its leader and commit index, its delivery count, or its chosen value) and
 * any faults.
 */
function GroupState({ group, members }: Props) {
  const screen = useScreen();
  const text = runStrings.value.groups;
  const pace = group.pace < 1 ? paceWords(group.pace) : '';
  const troubles = <GroupTroubles group={group} members={members} />;
  const kind = findFacts(group.protocol)?.kind;
  if (kind === 'broadcast' || kind === 'decision') {
    const delivered = Math.max(0, ...members.map((member) => member.number));
    return (
      <>
        {kind === 'broadcast' ? (
          <>
            <p>{text.delivered(delivered)}</p>
            <Decided group={group} />
          </>
        ) : (
          <p class="outcome">
            <Outcome told={ballotsOfAll(members)} />
          </p>
        )}
        <p class="soft">
          {pace} {troubles}
        </p>
      </>
    );
  }
  const { leader, reign, lastIndex, commitIndex } = stateOf(group, members);
  const progress = text.committed(commitIndex, lastIndex);
  const words = wordsOf(profileOf(group.protocol)).mine;
  return (
    <>
      <p>
        {leader === null ? (
          text.noLeader(reign === 0 ? '' : words.reign(reign))
        ) : (
          <>
            <Crown reign={reign} />{' '}
            <Sentence text={text.leads(isolated(screen.nameOf(leader)), words.reign(reign))} />
          </>
        )}
      </p>
      <Decided group={group} />
      <p class="soft">
        {[progress, pace].filter((each) => each !== '').join(' · ')} {troubles}
      </p>
    </>
  );
}

/** Lists the latest committed commands, newest first, because there may be room for only one. */
function Decided({ group }: Pick<Props, 'group'>) {
  if (group.decided.length === 0) return null;
  return <p class="group-decided">{group.decided.toReversed().map(written).join(' · ')}</p>;
}

/**
 * Reports where the stores of a group's nodes diverge, based on each node's last applied entry. Renders
 * nothing if they agree.
 */
function GroupApart({ group }: Pick<Props, 'group'>) {
  const screen = useScreen();
  const stores = Object.entries(group.nodes).map(
    ([id, { applied }]) => [id, new Map(applied === null ? [] : [applied])] as const,
  );
  const first = firstApart(new Map(stores), group.voters);
  if (first === null) return null;
  const who = first.nodes.map((id) => isolated(screen.nameOf(id)));
  return (
    <p class="apart">
      ≠ <Sentence text={runStrings.value.apart.entry(first.place, who)} />
    </p>
  );
}

type State = Pick<GroupInfo, 'leader' | 'reign' | 'lastIndex' | 'commitIndex'>;

/**
 * Returns the group's state as its running leader reports it or, without a leader, the highest values known
 * for any node.
 */
function stateOf(group: GroupInfo, members: readonly Member[]): State {
  const leading = members.find((member) => member.look === 'leader');
  const told = leading?.node?.observation;
  if (leading !== undefined && told)
    return {
      leader: leading.id,
      reign: told.reign,
      lastIndex: told.lastIndex,
      commitIndex: told.commitIndex,
    };
  const reign = Math.max(group.reign, ...members.map((member) => member.number));
  return { leader: null, reign, lastIndex: group.lastIndex, commitIndex: group.commitIndex };
}

/** Shows the number of active faults and of crashed nodes. */
function GroupTroubles({ group, members }: Props) {
  const text = runStrings.value.groups;
  const gone = members.filter((member) => !isUp(member.look)).length;
  const troubles = [
    group.faults.length > 0 ? text.faults(group.faults.length) : '',
    gone > 0 ? text.gone(gone) : '',
  ].filter((each) => each !== '');
  if (troubles.length === 0) return null;
  return (
    <span class="faulty">
      <Bolt /> {troubles.join(' · ')}
    </span>
  );
}

function PauseOne(props: { readonly group: GroupInfo }) {
  const screen: Screen = useScreen();
  const text = runStrings.value;
  const { run, paused, number } = props.group;
  const { quorate } = screen.app;
  const words = paused ? text.bar.resume : text.bar.pause;
  return (
    <Button
      pressed={paused}
      label={`${words}: ${text.groups.name(number)}`}
      title={words}
      onClick={() => screen.act(() => (paused ? quorate.resume(run) : quorate.pause(run)))}
    >
      {paused ? <Play /> : <Pause />}
    </Button>
  );
}
