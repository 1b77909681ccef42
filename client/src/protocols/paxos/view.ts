import { computed } from '@preact/signals';
import { assignRoles } from '@quorate/shared/protocols/paxos';
import * as v from 'valibot';
import { ballotFamilyText } from '../common/ballots.text.js';
import { labelsText } from '../common/figure.text.js';
import { combineText } from '../protocol-text.js';
import type { ProtocolView } from '../protocol-view.js';
import { getPaxosNodeState } from './ballots.js';
import { describePaxos } from './describe.js';
import { paxosFigure } from './figure.js';
import { ballotsText, paxosText } from './text.js';
import { paxosTraceRules } from './trace-rules.js';

export const paxosView: ProtocolView = {
  text: computed(() => combineText(paxosText.value, ballotFamilyText.value)),
  trace: paxosTraceRules,
  figure: paxosFigure,
  describeRun: describePaxos,
  describeRoles: (voters, options) => {
    if (!v.is(v.object({ proposers: v.number() }), options)) return null;
    const { proposers, acceptors } = assignRoles(voters, options);
    return acceptors.length < voters.length
      ? ballotsText.value.roleCounts(proposers.length, acceptors.length)
      : null;
  },
  listStored: ({ state, nameOf }) => {
    const rows = [...state.nodes.values()].flatMap(({ id, observation }) => {
      const chosen = observation && getPaxosNodeState(observation).chosen;
      return chosen ? { key: nameOf(id), value: chosen.text } : [];
    });
    return [{ title: labelsText.value.learned, rows }];
  },
};
