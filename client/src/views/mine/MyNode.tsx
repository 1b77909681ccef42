import type { Observation } from '@quorate/shared/core';
import { runStrings } from '../../strings/index.js';
import { GroupRing } from '../groups/GroupRing.js';
import { type Member, membersIn, useCluster } from '../members.js';
import { AskBox } from '../parts/AskBox.js';
import { Button } from '../parts/Button.js';
import { KeepOn } from '../parts/KeepOn.js';
import { NodeFaults } from '../parts/NodeFaults.js';
import { useWords } from '../parts/protocol-words.js';
import { Became, DecidedSoFar, SayWords } from '../parts/SayWords.js';
import { Together } from '../parts/Together.js';
import { useBriefly } from '../parts/useBriefly.js';
import { useScreen } from '../screen.js';
import { OwnBallots } from '../stage/Ballots.js';
import { Deliveries } from '../stage/Deliveries.js';
import { PaceMark } from '../stage/PaceMark.js';
import { OwnSequences } from '../stage/Sequences.js';
import { WaitsList } from '../stage/Waiting.js';
import { OwnWords } from './OwnWords.js';
import { RoleCard } from './RoleCard.js';
import { Secret } from './Secret.js';

/** The screen for a student's phone. It shows their own role, whether or not their node is a voter. */
export function MyNode() {
  const screen = useScreen();
  const members = useCluster();
  const { self } = screen;
  if (self === undefined) return null;
  // Ignore the state left over from a run that has stopped.
  const takesPart = screen.isOn && screen.app.status.value.takesPart;
  const isCrashed = self.lab === 'crashed';
  const member = takesPart ? members.find((each) => each.id === self.id) : undefined;
  return (
    <main class="mine">
      <div class="mine-head">
        <h1>
          {self.name}
          {screen.ownGroup !== undefined && (
            <small> {runStrings.value.groups.name(screen.ownGroup.number)}</small>
          )}
        </h1>
        {member !== undefined && <WhereAmI />}
      </div>
      <PaceMark />
      <RoleCard member={member} />
      {member !== undefined && isCrashed && <OwnFaults member={member} />}
      {takesPart && member === undefined && <Voters />}
      {takesPart && <Say />}
      {takesPart && <KeepOn />}
      {member !== undefined && screen.bearsLiars && <Secret />}
      {member !== undefined && <OwnNode member={member} />}
      <Together />
      {member !== undefined && !isCrashed && <OwnFaults member={member} />}
    </main>
  );
}

/** The crash, restart and Byzantine controls. They move to the top while the node is crashed. */
function OwnFaults(props: { readonly member: Member }) {
  return (
    <section class="panel own-faults">
      <NodeFaults member={props.member} isOwn />
    </section>
  );
}

/**
 * Draws the voters from the summaries that every tab receives, so that a non-voting phone needs no traces.
 */
function Voters() {
  const screen = useScreen();
  const { run, protocol, voters, nodes } = screen.app.status.value;
  if (run === null || protocol === null) return null;
  const faults = screen.faults.value;
  return (
    <section class="around" aria-label={runStrings.value.mine.around}>
      <GroupRing members={membersIn(screen, { run, protocol, voters, nodes, faults })} faults={faults} />
    </section>
  );
}

/** Lets the student submit a message, and shows its outcome and the messages committed so far. */
function Say() {
  const screen = useScreen();
  const text = runStrings.value;
  return (
    <section class="say-part" aria-label={screen.words.about}>
      <h2>{screen.words.about}</h2>
      <SayWords />
      <Became />
      {screen.kind === 'log' && <DecidedSoFar />}
      {screen.mayType && (
        <details>
          <summary>{text.say.typed}</summary>
          <AskBox title={text.command.ask} />
        </details>
      )}
    </section>
  );
}

/** Shows the state of the user's own node and the messages and timers that it is waiting for. */
function OwnNode(props: { readonly member: Member }) {
  const screen = useScreen();
  const words = useWords().mine;
  const observation = props.member.node?.observation ?? null;
  if (observation === null) return null;
  return (
    <>
      {screen.kind === 'broadcast' ? (
        <Deliveries />
      ) : (
        <section class="panel" aria-label={words.record}>
          <header>
            <h2>{words.record}</h2>
            <p>{words.summary(observation)}</p>
          </header>
          <OwnRecord node={props.member.id} observation={observation} />
        </section>
      )}
      <OwnInbox member={props.member} />
    </>
  );
}

/** Shows this node's log, PBFT sequence numbers or Paxos ballots, depending on the protocol. */
function OwnRecord(props: { readonly node: string; readonly observation: Observation }) {
  const text = runStrings.value;
  const { profile } = useScreen();
  const { slots, lastIndex } = props.observation;
  if (profile.record === 'ballots') return <OwnBallots observation={props.observation} />;
  if (slots !== undefined)
    return slots.last === 0 ? <p class="empty">{text.sequences.empty}</p> : <OwnSequences slots={slots} />;
  if (lastIndex === 0) return <p class="empty">{text.logs.empty}</p>;
  return <OwnWords node={props.node} observation={props.observation} />;
}

function OwnInbox(props: { readonly member: Member }) {
  const text = runStrings.value;
  const { id } = props.member;
  return (
    <section class="panel inbox" aria-label={text.mine.inbox}>
      <header>
        <h2>{text.mine.inbox}</h2>
      </header>
      <WaitsList node={id} />
    </section>
  );
}

function WhereAmI() {
  const screen = useScreen();
  const text = runStrings.value.mine;
  const [said, setSaid] = useBriefly();
  return (
    <Button
      onClick={() => {
        screen.app.flash();
        setSaid(text.whereDone);
      }}
    >
      {said ?? text.whereAmI}
    </Button>
  );
}
