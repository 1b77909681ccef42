import type { Figure, Panel } from '../../../figure/figure.js';
import type { Actor } from '../../../figure/parts/actor.js';
import { bars } from '../../../figure/parts/bars.js';
import { type Phase, phases } from '../../../figure/parts/phases.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { pbftFigureText } from '../../text.js';
import { describeClientPhases, describePhases, describeReplica, listSent } from '../figure-parts.js';
import { listExecutedCommands } from '../queries.js';
import { type Costs, concernsFirstCommand, countMessages } from './message-counts.js';
import { text } from './text.js';

/** The position of the voter to which an equivocating first voter sends its altered messages. */
export const victimPosition = 2;
/** The end of the experiment's axis, which fits its largest cluster. */
const maxMessages = 112;
const badgeWidth = 46;

export function drawRaftCost(run: TracedRun): Figure {
  const [{ figure }, { request, reply }] = [text.value, pbftFigureText.value];
  const [leader = ''] = run.voters;
  const exchange = run.getClientExchange(leader);
  const describe = (title: string, kind: string) =>
    withCount({
      title,
      width: 104,
      arrows: listSent(run, kind, concernsFirstCommand).map((message) => ({
        ...message,
        tone: getValueTone('pizza'),
      })),
    });
  return [
    phases({
      actors: describeRaftNodes(run),
      columns: [
        { title: request, width: 50, arrows: exchange.slice(0, 1) },
        describe('AppendEntries', 'AppendEntries'),
        describe(figure.acknowledge, 'AppendEntriesResponse'),
        { title: reply, width: 36, arrows: exchange.slice(1) },
      ],
      note: figure.raftTotal(countMessages(run.events)),
    }),
  ];
}

/** Draws the second entry that a Byzantine Raft leader sends to each follower, and what each follower has applied. */
export function drawRaftAttack(run: TracedRun): Figure {
  const [leader = '', ...followers] = run.voters;
  const { figure } = text.value;
  const tea = { text: run.getCommand(2) ?? run.getExample('tea'), tone: getValueTone('tea') };
  const lie = { text: run.getCommand(1) ?? run.getExample('pizza'), tone: getValueTone('pizza') };
  const getEntry = (node: string) => {
    const [first, second] = listExecutedCommands(run.events, node);
    // The trace shows that an entry was altered only once the follower has applied it.
    return (second === undefined ? node === run.voters[victimPosition] : second === first) ? lie : tea;
  };
  const appends = listSent(
    run,
    'AppendEntries',
    ({ entries, summary }) => entries > 0 && summary['prevLogIndex'] === 1,
  ).map((message) => ({ ...message, tone: getEntry(message.to).tone }));
  const acknowledgements = listSent(
    run,
    'AppendEntriesResponse',
    ({ summary }) => summary['matchIndex'] === 2,
  );
  const appliers = followers.filter((node) => run.observe(node)?.appliedIndex === 2);
  const request = appends.length === 0 ? [] : run.getClientExchange(leader).slice(0, 1);
  return [
    phases({
      actors: describeRaftNodes(run),
      columns: [
        {
          title: pbftFigureText.value.request,
          width: 50,
          arrows: request.map((message) => ({ ...message, tone: tea.tone })),
        },
        {
          title: 'AppendEntries',
          subtitle: figure.index(2),
          width: 104,
          arrows: appends,
          badges: appends
            .filter(({ fate }) => fate === 'delivered')
            .map(({ to }) => ({ ...getEntry(to), at: to, paint: 'dashed' })),
          badgeWidth,
        },
        { title: figure.acknowledge, width: 84, arrows: acknowledgements },
        {
          title: figure.applied,
          width: 54,
          badges: appliers.map((at) => ({ ...getEntry(at), at, paint: 'solid' })),
          badgeWidth,
        },
      ],
      note:
        appliers.length > 0
          ? figure.unchecked
          : figure.contents(run.nameOf(run.voters[victimPosition] ?? ''), lie.text, tea.text),
    }),
  ];
}

function describeRaftNodes(run: TracedRun): readonly Actor[] {
  const { leader, follower } = text.value.figure;
  return [
    run.client(run.voters[0] ?? ''),
    ...run.voters.map((id, i) => ({
      ...run.node(id),
      isLeader: i === 0,
      details: [i === 0 ? leader : follower],
    })),
  ];
}

export function drawPbftCost(run: TracedRun): Figure {
  const [request, reply] = describeClientPhases(run, 1);
  const mute = (column: Phase): Phase => ({
    ...column,
    arrows: (column.arrows ?? []).map((arrow) => ({ ...arrow, tone: 'muted' })),
  });
  return [
    phases({
      actors: [run.client(run.voters.at(-1) ?? ''), ...run.voters.map((id) => describeReplica(run, id))],
      columns: [mute(request), ...describePhases(run).map(withCount), mute(reply)],
      note: text.value.figure.pbftTotal(run.protocol === 'pbft' ? countMessages(run.events) : 0),
    }),
  ];
}

export function drawTrial(run: TracedRun, size: number, result: Costs | undefined): Figure {
  return [
    phases({ actors: run.voters.map((id) => run.node(id)), columns: describePhases(run).map(withCount) }),
    compareMessages(size, result ?? { pbft: countMessages(run.events) }),
  ];
}

/** Returns a column without badges, and with the number of its messages. */
function withCount({ title, width, arrows = [] }: Phase): Phase {
  return { title, width, arrows, subtitle: `${arrows.length}` };
}

function compareMessages(size: number, { raft, pbft }: Partial<Costs>): Panel {
  const quantity = text.value.figure.messages(size);
  const describe = (label: string, count: number | undefined) => ({
    label,
    value: count?.toString(),
    spans: [{ from: 0, to: count ?? 0, tone: 'muted' as const }],
  });
  return bars({
    range: [0, maxMessages],
    rows: [describe(`Raft: ${quantity}`, raft), describe(`PBFT: ${quantity}`, pbft)],
  });
}
