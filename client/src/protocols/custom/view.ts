import { computed } from '@preact/signals';
import type { NodeId } from '@quorate/protocols/core';
import { listCurrentStates } from '../../cluster/state/narration/current-state.js';
import { withNote } from '../../cluster/state/narration/narration.js';
import type { TraceRules } from '../../cluster/state/trace-rules.js';
import { findLeader } from '../../room/observation/index.js';
import { stripMarkup } from '../../ui/text/sentence.js';
import type { Claim } from '../claim.js';
import { describeCommand } from '../common/log/author.js';
import { combineText } from '../protocol-text.js';
import type {
  DisplayedRun,
  Episode,
  ExplainedSentence,
  NarratedRun,
  Progress,
  ProtocolView,
  StoredTable,
} from '../protocol-view.js';
import { customFigure } from './figure.js';
import { trackOutcome } from './outcomes.js';
import { describeProblem, getProgramId } from './problem.js';
import { customText } from './text.js';

const onlyRepeats = { kind: 'retries', keys: ['id', 'value'] } as const;

const trace: TraceRules = {
  hasLeader: true,
  mergeRules: {
    'note:request': onlyRepeats,
    'note:reply': onlyRepeats,
    'note:output': onlyRepeats,
    'note:log': onlyRepeats,
  },
  // The narration's notes are each node's latest error or broken rule since it started.
  narrate: (before, event, when) => {
    const narration = event.type === 'note' ? trackOutcome(before, event, when) : before;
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
  describeRun,
  isFieldHidden,
  listStored,
};

function describeRun(run: NarratedRun, { sinceMs }: Episode): Progress {
  const { narration } = run.state;
  const note = narration.notes.findLast(({ code }) => code === 'program-failed');
  const progress = narration.events.findLast(({ kind }) => kind === 'elected' || kind === 'restarted');
  const isLatest = note !== undefined && (progress === undefined || note.seenMs >= progress.seenMs);
  if (isLatest) {
    const problem = note.data;
    return {
      stage: 'blocked',
      text: { kind: 'program-problem', problem },
      why: [{ kind: 'program-explanation', problem }],
    };
  }
  const running = {
    kind: 'running',
    count: listCurrentStates(narration).length,
    of: run.quorum.voters.length,
  } as const;
  const recent = narration.events.filter(({ seenMs }) => seenMs >= Math.max(sinceMs, progress?.seenMs ?? 0));
  const requestIndex = recent.findLastIndex(({ kind }) => kind === 'program-request');
  const request = recent[requestIndex];
  const results = recent.slice(requestIndex + 1);
  const output = results.findLast((event) => event.kind === 'program-output');
  const reply = results.findLast(({ kind }) => kind === 'program-reply');
  const replied: Claim | null =
    reply?.kind === 'program-reply' ? { kind: 'program-reply', node: reply.node, value: reply.value } : null;
  if (output !== undefined) {
    const { nodes, value } = output;
    const text = { kind: 'program-output', nodes, output: output.output, value, of: running.of } as const;
    return { stage: 'decided', text, why: [replied ?? running] };
  }
  if (replied !== null) return { stage: 'changed', text: replied, why: [running] };
  if (request?.kind === 'program-request') {
    const submission = { author: request.node, text: request.value };
    return { stage: 'working', text: describeCommand('submitted', run, submission), why: [running] };
  }
  const leader = findLeader(narration.nodeTable) ?? findAnnouncedLeader(run);
  if (leader === null) return { stage: 'changed', text: running, why: [] };
  return { stage: 'changed', text: { kind: 'program-leads', node: leader }, why: [running] };
}

/** Returns the latest node to output that it leads, if its program displays no role and has not stopped since. */
function findAnnouncedLeader({ state: { narration } }: NarratedRun): NodeId | null {
  const elected = narration.events.findLast((event) => event.kind === 'elected');
  if (elected === undefined) return null;
  const known = narration.nodeTable.get(elected.node);
  const hasRestarted = narration.events
    .slice(narration.events.indexOf(elected))
    .some((event) => event.kind === 'restarted' && event.node === elected.node);
  return known?.kind === 'up' && known.observation.role === '' && !hasRestarted ? elected.node : null;
}

/**
 * Describes the latest error in a node's program or, if `code` is `rule-violated`, its latest rule violation.
 * Returns null if there is none.
 */
function describeFailure(
  { state, quorum, nameOf }: DisplayedRun,
  node: NodeId,
  code: 'program-failed' | 'rule-violated' = 'program-failed',
): ExplainedSentence | null {
  const note = state.narration.notes.findLast((each) => each.node === node && each.code === code);
  return note === undefined ? null : describeProblem(note.data, quorum.voters.map(nameOf));
}

/** Hides the volatile state of a node that is down, because the node has lost it. */
function isFieldHidden(name: string, isRunning: boolean): boolean {
  return name === 'outputCount' || (!isRunning && name.startsWith('volatile'));
}

/** Lists each node's latest error, its outputs and its state. */
function listStored(run: DisplayedRun): readonly StoredTable[] {
  const { voters } = run.quorum;
  return voters.map((id) => {
    const node = run.state.nodes.get(id);
    const problem = describeFailure(run, id) ?? describeFailure(run, id, 'rule-violated');
    const fields = Object.entries(node?.observation?.detail ?? {})
      .filter(([name, value]) => value !== '' && !isFieldHidden(name, node?.nodeState === 'running'))
      .map(([name, value]) => ({
        key: run.text.fields[name] ?? name.replace(/^\w+\./, ''),
        value: String(value),
      }));
    return {
      title: customText.value.named(run.nameOf(id), getProgramId(voters, id)),
      rows: [...(problem ? [{ key: problem.text, value: stripMarkup(problem.why) }] : []), ...fields],
    };
  });
}
