import type { Observation } from '@quorate/shared/core';
import { Fragment } from 'preact';
import { ballotsOf, ballotsOfAll, isSame, progressOf, type ToldValue } from '../../story/index.js';
import { num, runStrings } from '../../strings/index.js';
import { WrittenWord } from '../cover/WrittenWord.js';
import { written } from '../cover/written.js';
import { type Member, useCluster } from '../members.js';
import { leaderOf } from '../model/looks.js';
import { Outcome } from '../parts/Outcome.js';
import { useWords } from '../parts/protocol-words.js';
import { tintOf } from '../protocols.js';
import { useScreen } from '../screen.js';
import { reignVar } from '../theme.js';
import { RowName } from './RowName.js';

/**
 * Shows the chosen Paxos value and the progress towards it. Outside the projector view, it also shows what
 * each voter has promised and accepted.
 */
export function Ballots() {
  const screen = useScreen();
  const text = runStrings.value.ballots;
  const title = useWords().record;
  const members = useCluster();
  const { voters } = screen.app.status.value;
  const told = ballotsOfAll(members);
  const progress = progressOf(told);
  const values = progress.kind === 'chosen' ? progress.values : [];
  return (
    <section class="panel ballots" aria-label={title}>
      <div class={`choice ${values.length === 0 ? 'open' : ''}`}>
        <strong>
          {values.length === 0 && text.nothingChosen}
          {values.map((value, i) => (
            <Fragment key={i}>
              {i > 0 && ' ≠ '}
              <WrittenWord text={value.text} />
            </Fragment>
          ))}
        </strong>
        <p role="status">
          <Outcome told={told} />
        </p>
      </div>
      {!screen.isWall && (
        <Table members={members.filter(({ id }) => voters.includes(id))} first={values[0]} />
      )}
    </section>
  );
}

/**
 * The table of each voter's Paxos state. If two values were chosen, any that differs from `first` is marked.
 */
function Table(props: { readonly members: readonly Member[]; readonly first: ToldValue | undefined }) {
  const screen = useScreen();
  const text = runStrings.value.ballots;
  const leader = leaderOf(screen.store.panels.value);
  return (
    <div class="strips">
      <table class="close">
        <thead>
          <tr>
            <td />
            {[text.promised, text.accepted, text.chosen].map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {props.members.map((member) => (
            <Row key={member.id} member={member} isLeader={member.id === leader} first={props.first} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Shows one node's promised ballot, accepted value and chosen value, for the phone screen. */
export function OwnBallots(props: { readonly observation: Observation }) {
  const text = runStrings.value.ballots;
  const { promised, accepted, chosen } = ballotsOf(props.observation);
  return (
    <dl class="fields own-ballots">
      <div>
        <dt>{text.promised}</dt>
        <dd>{promised === 0 ? '–' : <Ballot ballot={promised} />}</dd>
      </div>
      <div>
        <dt>{text.accepted}</dt>
        <dd>{accepted === null ? '–' : <Accepted {...accepted} />}</dd>
      </div>
      <div>
        <dt>{text.chosen}</dt>
        <dd>{chosen === null ? '–' : <Value value={chosen} />}</dd>
      </div>
    </dl>
  );
}

function Row(props: {
  readonly member: Member;
  readonly isLeader: boolean;
  readonly first: ToldValue | undefined;
}) {
  const { member, first } = props;
  const observation = member.node?.observation ?? null;
  const isGone = member.look === 'crashed' || member.look === 'left' || member.look === 'stopped';
  if (observation === null) {
    return (
      <tr class={isGone ? 'gone' : ''}>
        <RowName member={member} isLeader={props.isLeader} />
      </tr>
    );
  }
  const { promised, accepted, chosen } = ballotsOf(observation);
  const isApart = chosen !== null && first !== undefined && !isSame(chosen, first);
  return (
    <tr class={isGone ? 'gone' : ''}>
      <RowName member={member} isLeader={props.isLeader} />
      <td>{promised > 0 && <Ballot ballot={promised} />}</td>
      <td>{accepted !== null && <Accepted {...accepted} />}</td>
      <td class={isApart ? 'apart' : ''}>{chosen !== null && <Value value={chosen} isApart={isApart} />}</td>
    </tr>
  );
}

/** Shows a ballot number in the colour that its messages and the nodes that promised it also use. */
function Ballot(props: { readonly ballot: number; readonly isOpen?: boolean }) {
  const { profile } = useScreen();
  const { ballot } = props;
  return (
    <span
      class={`entry ${props.isOpen === true ? 'open' : ''}`}
      style={{ '--reign': reignVar(tintOf(profile, ballot)) }}
    >
      {num(ballot)}
    </span>
  );
}

function Accepted(props: { readonly ballot: number; readonly value: ToldValue }) {
  return (
    <span class="told-value">
      <Ballot ballot={props.ballot} /> <Value value={props.value} />
    </span>
  );
}

function Value(props: { readonly value: ToldValue; readonly isApart?: boolean }) {
  const screen = useScreen();
  const { text, by } = props.value;
  return (
    <span class="clip" title={runStrings.value.ballots.of(written(text), screen.nameOf(by))}>
      {props.isApart === true && <span class="apart-mark">≠ </span>}
      <WrittenWord text={text} />
    </span>
  );
}
