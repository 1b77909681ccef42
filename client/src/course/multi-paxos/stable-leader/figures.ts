import type { Figure, Panel } from '../../../figure/figure.js';
import { bars } from '../../../figure/parts/bars.js';
import { logs } from '../../../figure/parts/logs.js';
import { type Band, type Row, sequence } from '../../../figure/parts/sequence.js';
import type { Tone } from '../../../figure/shapes.js';
import { getClientId, keepFirst, type TracedMessage } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone } from '../../../figure/value-tone.js';
import { text } from './text.js';

/** One round trip. Only phase 2 carries a value, and so has a colour. */
type Round = { readonly phase: 1 | 2; readonly tone: Tone; readonly requests: Row; readonly replies: Row };

const slotCount = 3;

/** Draws the first rounds without the slots that the Prepare covers, which would answer the lesson's question. */
export function drawFirstSlot(run: TracedRun): Figure {
  return drawRounds(
    run,
    listRounds(run, (ballot) => `Prepare ${ballot}`),
  );
}

export function drawAllSlots(run: TracedRun): Figure {
  return drawRounds(run, listRounds(run));
}

function drawRounds(run: TracedRun, rounds: readonly Round[]): Figure {
  return [drawSequence(run, rounds, ({ requests, replies }) => [requests, replies]), drawSlots(run)];
}

/** Draws one row for each round trip, and compares their number with plain Paxos. */
export function drawCost(run: TracedRun): Figure {
  const labels = text.value.figure;
  const rounds = listRounds(run);
  const measured = rounds.map(({ tone }) => tone);
  const values = Array.from({ length: slotCount }, (_, i) => findValueTone(run.getCommand(i + 1)) ?? 'plain');
  const describeBar = (label: string, tones: readonly Tone[]) => ({
    label,
    value: labels.roundTrips(tones.length),
    spans: tones.map((tone, i) => ({ from: i, to: i + 0.9, tone })),
  });
  const rows = [
    describeBar(
      labels.plain,
      values.flatMap((tone) => ['muted', tone]),
    ),
    describeBar('Multi-Paxos', measured),
  ];
  const comparison = { ...bars({ range: [0, 2 * slotCount], rows }), minSize: drawSlots(run).minSize };
  return [drawSequence(run, rounds, ({ requests }) => [requests]), comparison];
}

function drawSequence(
  run: TracedRun,
  rounds: readonly Round[],
  getRows: (round: Round) => readonly Row[],
): Panel {
  const nodes = run.voters.map((id) => ({ ...run.node(id), isLeader: run.observe(id)?.role === 'leading' }));
  const rows = rounds.map(
    (round): Band => ({
      label: text.value.figure.phase(round.phase),
      rows: getRows(round),
    }),
  );
  return sequence({
    actors: [run.client(''), ...nodes],
    rows,
    rowCount: 8,
    cardRows: 0,
    gutterWidth: 46,
  });
}

function drawSlots(run: TracedRun): Panel {
  const rows = run.voters.map((node) => run.log(node));
  return logs({ rows, columns: slotCount, heading: text.value.figure.slot, legend: null });
}

/** Maximum number of rounds to consider. A hostile node could report any number. */
const maxRounds = 16;

function listRounds(run: TracedRun, formatPrepare = text.value.figure.prepare): readonly Round[] {
  const labels = text.value.figure;
  const getKey = ({ epoch, summary }: TracedMessage): string => `${epoch} ${summary['slot']}`;
  const [requests, replies] = [run.messages('Prepare', 'Accept'), run.messages('Promise', 'Accepted')];
  return [...new Map(requests.map((each) => [getKey(each), each]))]
    .slice(0, maxRounds)
    .map(([key, { kind, from, epoch, summary }]) => {
      const phase = kind === 'Prepare' ? 1 : 2;
      const slot = Number(summary['slot']);
      const tone = findValueTone(run.getCommand(slot)) ?? 'muted';
      const select = (messages: readonly TracedMessage[], label: string): Row =>
        keepFirst(messages.filter((each) => getKey(each) === key)).map((each) => ({
          ...each,
          label,
          tone,
        }));
      if (phase === 1) {
        const label = formatPrepare(epoch, Number(summary['after']) + 1);
        return {
          phase,
          tone,
          requests: select(requests, label),
          replies: select(replies, `Promise ${epoch}`),
        };
      }
      const submission = {
        id: key,
        from: getClientId(''),
        to: from,
        fate: 'delivered',
        label: run.getCommand(slot),
        tone,
      } as const;
      return {
        phase,
        tone,
        requests: [submission, ...select(requests, labels.accept(epoch, slot))],
        replies: select(replies, 'Accepted'),
      };
    });
}
