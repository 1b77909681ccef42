import type { Observation } from '@quorate/shared/core';
import { Fragment } from 'preact';
import { findCurrentLeader } from '../../model/layout/node-appearance.js';
import {
  computePaxosProgress,
  getPaxosNodeState,
  getPaxosNodeStates,
  isSamePaxosValue,
  type ReportedPaxosValue,
} from '../../model/narration/index.js';
import { useCluster, useNavigation, useRoster, useViewStore } from '../../stores/index.js';
import { formatNumber, runStrings } from '../../strings/index.js';
import { redact } from '../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import { type ClusterMember, useClusterMembers } from '../members.js';
import { PaxosOutcome } from '../parts/PaxosOutcome.js';
import { useProtocolTerms } from '../parts/protocol-terms.js';
import { epochColourIndex, getRunProfile } from '../protocol-profiles.js';
import { UserText } from '../redaction/UserText.js';
import { NodeRowHeader } from './NodeRowHeader.js';

/**
 * Shows the progress of single-decree Paxos: the chosen value and, except on a projector, what each acceptor
 * has promised and accepted.
 */
export function BallotsPanel() {
  const cluster = useCluster();
  const navigation = useNavigation();
  const text = runStrings.value.ballots;
  const title = useProtocolTerms().stateTitle;
  const members = useClusterMembers();
  const { voters } = cluster.status.value;
  const nodeStates = getPaxosNodeStates(members);
  const progress = computePaxosProgress(nodeStates);
  const values = progress.kind === 'chosen' ? progress.values : [];
  return (
    <section class="panel ballots" aria-label={title}>
      <div class={`choice ${values.length === 0 ? 'open' : ''}`}>
        <strong>
          {values.length === 0 && text.nothingChosen}
          {values.map((value, i) => (
            <Fragment key={i}>
              {i > 0 && ' ≠ '}
              <UserText text={value.text} />
            </Fragment>
          ))}
        </strong>
        <p role="status">
          <PaxosOutcome nodeStates={nodeStates} />
        </p>
      </div>
      {!navigation.isProjector && (
        <Table members={members.filter(({ id }) => voters.includes(id))} first={values[0]} />
      )}
    </section>
  );
}

/**
 * A table of each voter's Paxos state. `first` is the first chosen value; a different chosen value is marked
 * as a conflict.
 */
function Table(props: {
  readonly members: readonly ClusterMember[];
  readonly first: ReportedPaxosValue | undefined;
}) {
  const viewStore = useViewStore();
  const text = runStrings.value.ballots;
  const leader = findCurrentLeader(viewStore.panels.value);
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
            <Row key={member.id} member={member} isLeader={member.id === leader} first={props.first} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Shows one node's promised ballot, accepted value and chosen value, for the phone screen. */
export function OwnPaxosState(props: { readonly observation: Observation }) {
  const text = runStrings.value.ballots;
  const { promised, accepted, chosen } = getPaxosNodeState(props.observation);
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
  readonly member: ClusterMember;
  readonly isLeader: boolean;
  readonly first: ReportedPaxosValue | undefined;
}) {
  const { member, first } = props;
  const observation = member.node?.observation ?? null;
  const isGone = member.look === 'crashed' || member.look === 'left' || member.look === 'stopped';
  if (observation === null) {
    return (
      <tr class={isGone ? 'gone' : ''}>
        <NodeRowHeader member={member} isLeader={props.isLeader} />
      </tr>
    );
  }
  const { promised, accepted, chosen } = getPaxosNodeState(observation);
  const isDivergent = chosen !== null && first !== undefined && !isSamePaxosValue(chosen, first);
  return (
    <tr class={isGone ? 'gone' : ''}>
      <NodeRowHeader member={member} isLeader={props.isLeader} />
      <td>{promised > 0 && <Ballot ballot={promised} />}</td>
      <td>{accepted !== null && <Accepted {...accepted} />}</td>
      <td class={isDivergent ? 'divergent' : ''}>
        {chosen !== null && <Value value={chosen} isDivergent={isDivergent} />}
      </td>
    </tr>
  );
}

/**
 * Shows a Paxos ballot number in that ballot's colour. The ballot's messages and the nodes that promised it
 * have the same colour.
 */
function Ballot(props: { readonly ballot: number; readonly isOpen?: boolean }) {
  const cluster = useCluster();
  const profile = getRunProfile(cluster);
  const { ballot } = props;
  return (
    <span
      class={`entry ${props.isOpen === true ? 'open' : ''}`}
      style={{ '--epoch': getEpochColourCssVar(epochColourIndex(profile, ballot)) }}
    >
      {formatNumber(ballot)}
    </span>
  );
}

function Accepted(props: { readonly ballot: number; readonly value: ReportedPaxosValue }) {
  return (
    <span class="accepted-value">
      <Ballot ballot={props.ballot} /> <Value value={props.value} />
    </span>
  );
}

function Value(props: { readonly value: ReportedPaxosValue; readonly isDivergent?: boolean }) {
  const roster = useRoster();
  const { text, by } = props.value;
  return (
    <span class="clip" title={runStrings.value.ballots.of(redact(text), roster.nameOf(by))}>
      {props.isDivergent === true && <span class="divergence-mark">≠ </span>}
      <UserText text={text} />
    </span>
  );
}
