import type { NodeId } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import type { Actor } from '../../../figure/parts/actor.js';
import type { LocalEvent } from '../../../figure/parts/lanes.js';
import { markDepartures, type Row, type Sequence, sequence } from '../../../figure/parts/sequence.js';
import type { TracedMessage } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { paxosFigureText } from '../../text.js';
import { describeAcceptor, describeMessage, findWantedValue } from '../figure-parts.js';
import { listChosenValues } from '../set-up.js';
import { text } from './text.js';

type Exchange = { readonly request: TracedMessage; readonly reply: TracedMessage | undefined };

/** Draws the requests that one acceptor has handled with its replies, and then the pending ones. */
export function drawExchanges(run: TracedRun): Figure {
  return drawDuel(run, listExchangeRows(run));
}

/** Draws the same without the refused Prepare, whose label would suggest what happens to the delayed Accept. */
export function drawOvertaking(run: TracedRun): Figure {
  const exchanges = listExchanges(run).filter(
    ({ request, reply }) => request.kind !== 'Prepare' || reply?.kind !== 'Refused',
  );
  return drawDuel(run, listExchangeRows(run, exchanges));
}

/** Draws the exchanges, with the backoff that follows the last refusal. */
export function drawBackoff(run: TracedRun): Figure {
  const rows = listExchangeRows(run);
  const refusal = listExchanges(run).findLast(({ reply }) => reply?.kind === 'Refused')?.reply;
  const backoff = { at: refusal?.to ?? '', text: paxosFigureText.value.backsOff };
  const hasRefusal = (row: Row) => row.some((item) => 'id' in item && item.id === refusal?.id);
  return drawDuel(
    run,
    rows.flatMap((row) => (hasRefusal(row) ? [row, [backoff]] : [row])),
  );
}

function listExchangeRows(run: TracedRun, exchanges = listExchanges(run)): readonly Row[] {
  const chosen = listChosenValues(run.events);
  return exchanges.flatMap(({ request, reply }) => {
    const value = run.notes('accepted').find(({ data }) => data['ballot'] === request.epoch)?.data['value'];
    const position = reply?.kind === 'Accepted' ? chosen.indexOf(String(value)) : -1;
    const choice: LocalEvent = {
      at: request.to,
      text: paxosFigureText.value.chosen(String(value)),
      tone: position > 0 ? 'fault' : getValueTone(String(value)),
      isBold: true,
    };
    const outcome = position >= 0 ? choice : reply && describeMessage(run, reply);
    return [
      [describeMessage(run, request)],
      outcome === undefined ? [] : [outcome],
      markAcceptSent(run, reply),
    ];
  });
}

/** Draws only the requests, so that several rounds fit. */
export function drawRequests(run: TracedRun): Figure {
  const rows = listExchanges(run).flatMap(({ request, reply }) => {
    const label = text.value.figure.refused(`${request.kind} ${request.epoch}`);
    return [
      [{ ...describeMessage(run, request), ...(reply?.kind === 'Refused' && { label }) }],
      markAcceptSent(run, reply),
    ];
  });
  return drawDuel(run, rows);
}

/** Marks the Accept that a proposer sends on receiving a promise. The script delays it. */
function markAcceptSent(run: TracedRun, reply: TracedMessage | undefined): Row {
  if (reply?.kind !== 'Promise') return [];
  return markDepartures(
    run.messages('Accept').filter(({ epoch, to }) => epoch === reply.epoch && to === reply.from),
  );
}

function drawDuel(run: TracedRun, rows: Sequence['rows']): Figure {
  const [winner = '', loser = '', acceptor = ''] = run.voters;
  const name = text.value.figure.oneOfThree(run.nameOf(acceptor));
  const actors = [
    describeRival(run, winner),
    { ...describeAcceptor(run, acceptor), name },
    describeRival(run, loser),
  ];
  return [sequence({ actors, rows, rowCount: 7 })];
}

/** Returns a proposer with the value that it prefers. */
function describeRival(run: TracedRun, node: NodeId): Actor {
  const wanted = findWantedValue(run, node);
  const { proposer, wants } = paxosFigureText.value;
  return {
    ...run.node(node),
    details: [wanted === undefined ? proposer : { text: wants(wanted), tone: getValueTone(wanted) }],
  };
}

function listExchanges(run: TracedRun): readonly Exchange[] {
  const [, , acceptor] = run.voters;
  const replies = run.messages('Promise', 'Accepted', 'Refused').filter(({ from }) => from === acceptor);
  const requests = run.messages('Prepare', 'Accept').filter(({ to }) => to === acceptor);
  const exchanges = requests.map((request) => ({
    request,
    reply: replies.find(
      ({ to, epoch, kind }) =>
        to === request.from && epoch === request.epoch && (request.kind === 'Prepare' || kind !== 'Promise'),
    ),
  }));
  const answered = replies.flatMap((reply) => exchanges.find((each) => each.reply === reply) ?? []);
  const pending = exchanges.filter(({ reply }) => reply === undefined);
  const isHeld = ({ request }: Exchange): boolean => request.fate === 'held';
  return [...answered, ...pending.filter((each) => !isHeld(each)), ...pending.filter(isHeld)];
}
