import { computed } from '@preact/signals';
import { assignRoles } from '@quorate/shared/protocols/paxos';
import * as v from 'valibot';
import { plainDiagram } from '../../model/layout/diagram-style.js';
import { ballotFamilyText } from '../common/ballots.text.js';
import { describeVoter } from '../common/consensus.js';
import { labelsText } from '../common/figure.text.js';
import { combineText } from '../protocol-text.js';
import type { ProtocolView } from '../protocol-view.js';
import { getPaxosNodeState, getPaxosNodeStates } from './ballots.js';
import { describePaxos, summariseBallots } from './describe.js';
import { paxosFigure } from './figure.js';
import { ballotsText, paxosText } from './text.js';
import { paxosTraceRules } from './trace-rules.js';

export const paxosView: ProtocolView = {
  text: computed(() => combineText(paxosText.value, ballotFamilyText.value)),
  trace: paxosTraceRules,
  figure: paxosFigure,
  diagram: {
    ...plainDiagram,
    arcTimer: 'ballot',
    phases: { Prepare: 'epoch', Accept: 'epoch' },
    shapes: {
      Prepare: 'vote',
      Promise: 'vote',
      Refused: 'vote',
      Accept: 'proposal',
      Accepted: 'circle',
      Chosen: 'flag',
      Ask: 'request',
      Propose: 'request',
    },
    epochlessKinds: ['Ask', 'Propose'],
    electionKinds: ['Prepare', 'Promise'],
    legend: [
      { label: 'Prepare', kind: 'Prepare' },
      { label: 'Promise', kind: 'Promise', answer: 'yes' },
      { label: 'Refused', kind: 'Refused', answer: 'no' },
      { label: 'Accept', kind: 'Accept', entries: 1 },
      { label: 'Accepted', kind: 'Accepted', answer: 'yes' },
      { label: 'Chosen', kind: 'Chosen', entries: 1 },
      { label: 'Ask', kind: 'Ask' },
    ],
  },
  describeRun: describePaxos,
  describeRoles: (voters, options) => {
    if (!v.is(v.object({ proposers: v.number() }), options)) return null;
    const { proposers, acceptors } = assignRoles(voters, options);
    return acceptors.length < voters.length
      ? ballotsText.value.roleCounts(proposers.length, acceptors.length)
      : null;
  },
  describeNode: (member) => ({
    ...describeVoter(paxosText.value, member),
    isLeaderless: true,
    canVote: getPaxosNodeStates([member]).every(({ isAcceptor }) => isAcceptor),
    summary: summariseBallots(member),
  }),
  listStored: ({ state, nameOf }) => {
    const rows = [...state.nodes.values()].flatMap(({ id, observation }) => {
      const chosen = observation && getPaxosNodeState(observation).chosen;
      return chosen ? { key: nameOf(id), value: chosen.text } : [];
    });
    return [{ title: labelsText.value.learned, rows }];
  },
};
