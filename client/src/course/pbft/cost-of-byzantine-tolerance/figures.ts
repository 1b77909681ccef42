import type { Figure, Panel } from '../../../figure/figure.js';
import { bars } from '../../../figure/parts/bars.js';
import { logs } from '../../../figure/parts/logs.js';
import { network } from '../../../figure/parts/network.js';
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
      actors: [
        run.client(leader),
        ...run.voters.map((id) => ({
          ...run.node(id),
          details: [id === leader ? figure.leader : figure.follower],
        })),
      ],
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

/** Draws the second entry that a Byzantine Raft leader sends to each follower, and the followers' logs. */
export function drawRaftAttack(run: TracedRun): Figure {
  const [leader = '', ...followers] = run.voters;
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
  ).map((message) => {
    const entry = getEntry(message.to);
    return { ...message, tone: entry.tone, label: `#2 ${entry.text}` };
  });
  const actors = [
    { ...run.client(leader), x: 0.08, y: 0.15 },
    {
      ...run.node(leader),
      isLeader: true,
      details: [`Raft ${text.value.figure.leader}`],
      x: 0.5,
      y: 0.15,
    },
    ...followers.map((id, i) => ({
      ...run.node(id),
      details: [run.observe(id)?.appliedIndex === 2 && text.value.figure.unchecked],
      x: 0.15 + 0.35 * i,
      y: 0.9,
    })),
  ];
  const request = run
    .getClientExchange(leader)
    .slice(0, 1)
    .map((message) => ({ ...message, label: tea.text, tone: tea.tone }));
  const rows = followers.map((node) => {
    const [row, entry] = [run.log(node), getEntry(node)];
    return {
      ...row,
      cells: row.cells.map((cell, i) => (i === 0 ? cell : { ...cell, ...entry, isMarked: entry === lie })),
    };
  });
  return [
    network({ actors, arrows: [...request, ...appends], card: { width: 108, rowCount: 1 } }),
    logs({ rows, columns: 2, legend: null }),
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
    compareMessages(size, result ?? { pbft: countMessages(run.events) }, maxMessages),
  ];
}

export function drawComparison(run: TracedRun, costs: Costs | undefined): Figure {
  const { figure } = text.value;
  const f = 2;
  const nodes = { raft: 2 * f + 1, pbft: 3 * f + 1 };
  return [
    compareMessages(run.voters.length, costs ?? {}, costs?.pbft ?? 1),
    compare(figure.nodes(f), nodes, nodes.pbft),
  ];
}

/** Returns a column without badges, and with the number of its messages. */
function withCount({ title, width, arrows = [] }: Phase): Phase {
  return { title, width, arrows, subtitle: `${arrows.length}` };
}

function compareMessages(size: number, costs: Partial<Costs>, max: number): Panel {
  const quantity = text.value.figure.messages(size);
  return compare({ raft: quantity, pbft: quantity }, costs, max);
}

function compare(
  quantity: { readonly raft: string; readonly pbft: string },
  { raft, pbft }: Partial<Costs>,
  max: number,
): Panel {
  const describe = (label: string, count: number | undefined) => ({
    label,
    value: count?.toString(),
    spans: [{ from: 0, to: count ?? 0, tone: 'muted' as const }],
  });
  return bars({
    range: [0, max],
    rows: [describe(`Raft: ${quantity.raft}`, raft), describe(`PBFT: ${quantity.pbft}`, pbft)],
  });
}
