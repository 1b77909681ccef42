import { computed } from '@preact/signals';
import { plainDiagram } from '../../model/layout/diagram-style.js';
import { findLeaders } from '../../model/narration/current-state.js';
import { withNote } from '../../model/narration/narration.js';
import type { TraceRules } from '../../model/trace-rules.js';
import { redact } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { combineText } from '../protocol-text.js';
import type { ExplainedSentence, NarratedRun, ProtocolView } from '../protocol-view.js';
import { describeFailure, isFieldHidden, OwnProgramState, ProgramsPanel } from './ProgramsPanel.js';
import { getProgramId } from './problem.js';
import { customText } from './text.js';
import { customFigure } from './figure.js';

const onlyRepeats = { kind: 'retries', keys: ['id', 'value'] } as const;

const trace: TraceRules = {
  leaderRole: 'leader',
  mergeRules: {
    'note:request': onlyRepeats,
    'note:reply': onlyRepeats,
    'note:output': onlyRepeats,
    'note:log': onlyRepeats,
  },
  // The narration's notes are each node's latest error or broken rule since it started.
  narrate: (narration, event, when) => {
    const isProblem = event.type === 'note' && ['program-failed', 'rule-violated'].includes(event.code);
    if (!isProblem && event.type !== 'started') return narration;
    const cleared = { ...narration, notes: narration.notes.filter(({ node }) => node !== event.node) };
    return event.type === 'note' ? withNote(cleared, event, when) : cleared;
  },
};

/**
 * The protocol view for student-written programs. It shows each program's `display` result, state and
 * outputs.
 */
export const customView: ProtocolView = {
  text: computed(() => combineText(customText.value)),
  trace,
  figure: customFigure,
  diagram: {
    ...plainDiagram,
    shapes: { RequestVoteReply: 'vote' },
    legend: [
      { label: 'message', kind: '' },
      { label: 'withValues', kind: '', entries: 1 },
    ],
  },
  describeRun,
  describeNode: ({ id, node }, _state, nodes) => ({
    number: node?.observation?.epoch ?? 0,
    isPending: node?.observation?.role === 'candidate',
    role: redact(node?.observation?.role ?? ''),
    remark: getProgramId(nodes, id),
  }),
  tableColumnsOf: ({ epoch }) => [epoch],
  isFieldHidden,
  Results: ProgramsPanel,
  OwnState: OwnProgramState,
};

function describeRun(run: NarratedRun): ExplainedSentence {
  const text = customText.value;
  const { narration } = run.state;
  const note = narration.notes.findLast(({ code }) => code === 'program-failed');
  const progress = narration.events.findLast(({ kind }) => kind === 'elected' || kind === 'restarted');
  const isLatest = note !== undefined && (progress === undefined || note.seenMs >= progress.seenMs);
  const failure = isLatest ? describeFailure(run, note.node) : null;
  if (failure !== null) return failure;
  const up = [...narration.members.values()].filter(({ isUp }) => isUp).length;
  const running = text.running(up, run.quorum.voters.length);
  const [leader] = findLeaders(narration);
  if (leader === undefined) return { text: running, why: '' };
  return {
    text: run.text.wording.elected(markUpNodeName(run.nameOf(leader))),
    why: running,
  };
}
