import { Fragment } from 'preact';
import { epochColourIndex } from '../../model/layout/diagram-style.js';
import type { Member } from '../../model/membership/member.js';
import { redact } from '../../ui/redaction/redact.js';
import { Sentence } from '../../ui/Sentence.js';
import { formatNumber } from '../../ui/text/sentence.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import { NodeRow } from '../common/node-table.js';
import type { OwnStateProps, PanelProps } from '../protocol-view.js';
import {
  computePaxosProgress,
  getPaxosNodeState,
  getPaxosNodeStates,
  isSamePaxosValue,
  type ReportedPaxosValue,
} from './ballots.js';
import { describeOutcome } from './describe.js';
import { ballotsText } from './text.js';
import '../common/node-table.css';
import './ballots.css';

/** Shows the progress of single-decree Paxos: the chosen value, and what each acceptor has promised and accepted. */
export function BallotsPanel({ run }: PanelProps) {
  const text = ballotsText.value;
  const title = run.text.stateTitle;
  const { members } = run;
  const { voters } = run.status;
  const states = getPaxosNodeStates(members);
  const progress = computePaxosProgress(states);
  const hasQuorum = progress.kind === 'accepted' && states.every(({ quorum }) => progress.votes >= quorum);
  const values = progress.kind === 'chosen' ? progress.values : [];
  return (
    <section class="panel ballots" aria-label={title}>
      <div class={`choice ${values.length === 0 ? 'open' : ''}`}>
        <strong>
          {values.length === 0 && (hasQuorum ? text.notLearnedYet : text.nothingChosen)}
          {values.map((value, i) => (
            <Fragment key={i}>
              {i > 0 && ' ≠ '}
              <run.UserText text={value.text} />
            </Fragment>
          ))}
        </strong>
        <p role="status">
          <Sentence text={describeOutcome(members, run.nameOf)} />
        </p>
      </div>
      <Table run={run} members={members.filter(({ id }) => voters.includes(id))} first={values[0]} />
    </section>
  );
}

/**
 * A table of each voter's Paxos state. `first` is the first chosen value; a different chosen value is marked
 * as a conflict.
 */
function Table(
  props: PanelProps & {
    readonly members: readonly Member[];
    readonly first: ReportedPaxosValue | undefined;
  },
) {
  const { run } = props;
  const text = ballotsText.value;
  return (
    <div class="strips">
      <table class="compact">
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
            <Row run={run} key={member.id} member={member} first={props.first} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Shows one node's promised ballot, accepted value and chosen value, for the phone screen. */
export function OwnBallots({ run, observation }: OwnStateProps) {
  const text = ballotsText.value;
  const { promised, accepted, chosen } = getPaxosNodeState(observation);
  return (
    <dl class="fields own-ballots">
      <div>
        <dt>{text.promised}</dt>
        <dd>{promised === 0 ? '–' : <Ballot run={run} ballot={promised} />}</dd>
      </div>
      <div>
        <dt>{text.accepted}</dt>
        <dd>{accepted === null ? '–' : <Accepted run={run} {...accepted} />}</dd>
      </div>
      <div>
        <dt>{text.chosen}</dt>
        <dd>{chosen === null ? '–' : <Value run={run} value={chosen} />}</dd>
      </div>
    </dl>
  );
}

function Row(
  props: PanelProps & { readonly member: Member; readonly first: ReportedPaxosValue | undefined },
) {
  const { run, member, first } = props;
  const observation = member.node?.observation ?? null;
  if (observation === null) return <NodeRow run={run} member={member} />;
  const { promised, accepted, chosen } = getPaxosNodeState(observation);
  const isDivergent = chosen !== null && first !== undefined && !isSamePaxosValue(chosen, first);
  return (
    <NodeRow run={run} member={member} isLeaderless>
      <td>{promised > 0 && <Ballot run={run} ballot={promised} />}</td>
      <td>{accepted !== null && <Accepted run={run} {...accepted} />}</td>
      <td class={isDivergent ? 'divergent' : ''}>
        {chosen !== null && <Value run={run} value={chosen} isDivergent={isDivergent} />}
      </td>
    </NodeRow>
  );
}

/**
 * Shows a Paxos ballot number in that ballot's colour. The ballot's messages and the nodes that promised it
 * have the same colour.
 */
function Ballot(props: PanelProps & { readonly ballot: number }) {
  const { run, ballot } = props;
  return (
    <span class="entry" style={{ '--epoch': getEpochColourCssVar(epochColourIndex(run.diagram, ballot)) }}>
      {formatNumber(ballot)}
    </span>
  );
}

function Accepted(props: PanelProps & { readonly ballot: number; readonly value: ReportedPaxosValue }) {
  const { run } = props;
  return (
    <span class="accepted-value">
      <Ballot run={run} ballot={props.ballot} /> <Value run={run} value={props.value} />
    </span>
  );
}

function Value(props: PanelProps & { readonly value: ReportedPaxosValue; readonly isDivergent?: boolean }) {
  const { run } = props;
  const { text, by } = props.value;
  return (
    <span class="clip" title={ballotsText.value.of(redact(text), run.nameOf(by))}>
      <run.UserText text={text} />
      {props.isDivergent === true && <span class="divergence-mark"> ≠</span>}
    </span>
  );
}
