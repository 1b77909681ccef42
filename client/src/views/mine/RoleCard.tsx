import { leaderAmong, majority, type Observation } from '@quorate/shared/core';
import { isolated, runStrings } from '../../strings/index.js';
import type { Member } from '../members.js';
import { backAsNew } from '../model/back-as-new.js';
import { leftAlone } from '../model/left-alone.js';
import { nextTimer } from '../model/looks.js';
import { isThere } from '../model/waiting.js';
import { ownIsland } from '../parts/own-island.js';
import { wordsOf } from '../parts/protocol-words.js';
import { Sentence } from '../parts/Sentence.js';
import { useTick } from '../parts/useTick.js';
import { type Screen, useScreen } from '../screen.js';
import { MyDisc } from './MyDisc.js';

/** Shows the role of the user's node, what that role does, and what happens when its next timer expires. */
export function RoleCard(props: { readonly member: Member | undefined }) {
  const screen = useScreen();
  useTick(200);
  const { title, of, part, next } = roleWords(screen, props.member);
  return (
    <section class="panel role">
      {props.member !== undefined && <MyDisc member={props.member} />}
      <div>
        <h2>{title}</h2>
        {of !== '' && (
          <p class="of">
            <Sentence text={of} />
          </p>
        )}
        {part !== '' && <p>{part}</p>}
        {next !== '' && (
          <p>
            <Sentence text={next} />
          </p>
        )}
      </div>
    </section>
  );
}

type Words = { readonly title: string; readonly of: string; readonly part: string; readonly next: string };

function roleWords(screen: Screen, member: Member | undefined): Words {
  const { mine: text, groups } = runStrings.value;
  const only = (title: string, part: string, of = ''): Words => ({ title, of, part, next: '' });
  if (!screen.isOn) return only(text.nothing, '', text.nothingText(isolated(screen.hostName)));
  // A crashed node has no role, although the run continues without it.
  if (screen.self?.lab === 'crashed') return only(text.crashed, text.crashedText);
  if (screen.groups.length > 0 && screen.ownGroup === undefined)
    return only(groups.outside, groups.outsideText);
  const observation = member?.node?.observation ?? null;
  if (member === undefined || observation === null) return withoutVote(screen);
  // Broadcast protocols have no leader, and every node has the role `member`.
  if (observation.role === 'member') return only(text.member, text.memberText);
  return serverWords(screen, member, observation);
}

/** Describes the leader that this tab's commands reach and, during a partition, which side this tab is on. */
function ledBy(screen: Screen): string {
  const { say, story } = runStrings.value;
  const { leader, nodes, voters } = screen.app.status.value;
  const isUp = (id: string): boolean => screen.tabs.some((tab) => tab.id === id && isThere(tab));
  const own = ownIsland(screen);
  const name = (id: string): string => isolated(screen.nameOf(id));
  if (own === undefined) return leader === null ? say.nobodyLeads : story.leads(name(leader));
  const there = own.nodes.filter(isUp);
  const led = leaderAmong(there.flatMap((id) => (nodes[id] ? [[id, nodes[id].observation]] : [])));
  return say.side(led === null ? null : name(led), own.up, voters.length, own.decides);
}

/** Returns the role text for a client or a non-voting server. */
function withoutVote(screen: Screen): Words {
  const text = runStrings.value.mine;
  const { nodes } = screen.app.status.value;
  const { asks, parts } = wordsOf(screen.profile).mine;
  const role = nodes[screen.self?.id ?? '']?.observation.role ?? '';
  return {
    title: asks[role] ?? text.client,
    of: ledBy(screen),
    // Omit the description of a client when its partition has no quorum, because it would not be true.
    part: parts[role] ?? (ownIsland(screen)?.decides === false ? '' : text.clientText),
    next: lostVote(screen) ? runStrings.value.gone.youVoted : '',
  };
}

/** Returns whether this tab appears to have been a voter before its browser lost the node's identity. */
function lostVote(screen: Screen): boolean {
  const back = backAsNew(screen.tabs, screen.app.status.value.voters);
  return [...back.values()].some((tab) => tab.self);
}

function serverWords(screen: Screen, member: Member, observation: Observation): Words {
  const { mine: text, common } = runStrings.value;
  const words = wordsOf(screen.profile).mine;
  const { role, reign, leader, votes, votesNeeded } = observation;
  const timer = nextTimer(member.node, screen.profile.arcTimer);
  // Use a non-breaking space between the number and its unit.
  const left = timer === null ? null : common.ms(realMs(screen, timer.dueMs)).replace(' ', '\u00a0');
  const isLed = leader !== null && leader !== member.id;
  const name = leader === null ? '' : isolated(screen.nameOf(leader));
  const of = isLed ? words.ofReign(name, reign) : words.reign(reign);
  const part = words.parts[role] ?? '';
  if (member.standing === 'learner')
    return { title: text.learner, of: isLed ? of : '', part: text.learnerText, next: '' };
  if (votes !== undefined) {
    const { yes, needed } = answersOf(observation, member.id, screen.app.status.value.voters.length);
    const then = votesNeeded === undefined || left === null ? undefined : words.ifNobody?.(left);
    const { voters, nodes } = screen.app.status.value;
    const primary = leftAlone(voters, nodes, member.id);
    const alone =
      primary === null ? null : runStrings.value.apart.youLeftAlone(isolated(screen.nameOf(primary)));
    const next = [words.votesSoFar(yes, needed), alone ?? then ?? []].flat().join(' ');
    return { title: words.asks[role] ?? role, of: words.reign(reign), part: '', next };
  }
  const title = leader === member.id ? words.lead : isLed ? words.follow : (words.asks[role] ?? words.follow);
  if (left === null) return { title, of, part, next: '' };
  const next =
    leader === member.id
      ? words.leads?.(left)
      : isLed
        ? words.ifSilent?.(name, left)
        : words.ifNobody?.(left);
  return { title, of, part, next: next ?? '' };
}

/**
 * Returns the votes that a node has and the number that it needs. A candidate's own vote is counted even if
 * unreported. A protocol that reports its `quorum` lists every vote itself.
 */
function answersOf(
  { votes = {}, votesNeeded, detail }: Observation,
  self: string,
  voters: number,
): { readonly yes: number; readonly needed: number } {
  const yes = Object.entries(votes).flatMap(([id, vote]) => (vote === 'yes' ? [id] : []));
  const quorum = detail['quorum'];
  if (typeof quorum === 'number') return { yes: yes.length, needed: quorum };
  return { yes: yes.filter((id) => id !== self).length + 1, needed: votesNeeded ?? majority(voters) };
}

/** Returns the real time in ms until the cluster time `dueMs`, at the current speed. */
function realMs(screen: Screen, dueMs: number): number {
  const { pace } = screen.store.panels.value.clock;
  return Math.max(0, dueMs - screen.store.labNowMs()) / pace;
}
