import type { NodeId } from '@quorate/protocols/core';
import type { Stores } from '../../stores/index.js';
import { getPrimary, type Table } from './table.js';
import { turnText } from './text.js';
import { listAwaitedPlayers, listOwnTurns, type Turn } from './turn.js';
import { createNames, describeNewView, describeVerdict, type Verdict } from './verdict.js';

/** What a page says while nodes are played by hand. Without a `title`, the usual headline stays. */
export type TurnDescription = Partial<Verdict> & {
  readonly lines: readonly string[];
  /** The other people's nodes for which the cluster waits. */
  readonly awaited: readonly NodeId[];
};

/** Describes this page's next turn, or else those of other people. Returns null if the cluster waits for nobody. */
export function describeTurn(stores: Stores, table: Table): TurnDescription | null {
  const [own] = listOwnTurns(stores, table);
  if (own !== undefined) return describeOwnTurn(stores, table, own);
  const due = table.turns.filter(
    ({ epoch, player }) => epoch <= table.view && table.byzantine.includes(player),
  );
  const [first] = due;
  if (first === undefined) return null;
  const awaited = [...new Set(due.map(({ player }) => player))];
  if (due.every(({ kinds }) => kinds.length === 0))
    return { ...describeResult(stores, table, first), awaited };
  const { othersChoose, othersWait } = turnText.value;
  return {
    title: othersChoose(awaited.map(createNames(stores, table).name)),
    reason: othersWait,
    lines: [],
    awaited,
  };
}

function describeOwnTurn(stores: Stores, table: Table, turn: Turn): TurnDescription {
  const text = turnText.value;
  const { player, step, epoch, sequence, play } = turn;
  const { name } = createNames(stores, table);
  const subject = player === stores.roster.self?.id ? null : name(player);
  const awaited = listAwaitedPlayers(table, turn);
  if (awaited.length > 0)
    return { title: text.othersChoose(awaited.map(name)), reason: text.sentTogether, lines: [], awaited };
  const ask = (title: string, reason: string, ...lines: readonly string[]) => ({
    title,
    reason,
    lines,
    awaited,
  });
  const hasHidden = play.choices.some(({ request }) => request === 'hide');
  switch (step) {
    case 'submit':
      return ask(
        text.role(subject, getPrimary(table, epoch) === player),
        text.challenge,
        text.needsRequests,
        ...(table.players.length > 1 ? [] : [text.friend]),
      );
    case 'PrePrepare':
      return ask(text.propose(subject), text.challenge);
    case 'Prepare': {
      const newView = play.slot === null ? null : describeNewView(stores, table, turn, hasHidden);
      return ask(text.prepare(subject), newView ?? text.challenge);
    }
    case 'Commit':
      return ask(text.commit(subject), text.commitRule(table.states.get(player)?.slots?.quorum ?? 0));
    case 'ViewChange': {
      const own = table.reports.findLast((each) => each.node === player && each.sequence === sequence);
      const isPrepared = own !== undefined && own.phase !== 'pre-prepared' && !own.isLearned;
      const value = isPrepared ? createNames(stores, table).value(own.digest) : null;
      return ask(text.viewChange(subject, epoch), text.certificate(value));
    }
    case 'NewView':
      return ask(text.newView(subject, epoch), text.newViewRule);
    case 'timers':
      return { ...describeWait(table, turn, name(getPrimary(table, epoch) ?? '')), awaited };
    case 'result': {
      const result = describeResult(stores, table, turn);
      const hasChangedView = play.choices.some(({ phase }) => phase === 'ViewChange');
      const newView = hasChangedView ? describeNewView(stores, table, turn, hasHidden) : null;
      return { ...result, lines: [...(newView === null ? [] : [newView]), ...result.lines], awaited };
    }
  }
}

function describeResult(stores: Stores, table: Table, position: Pick<Turn, 'epoch' | 'sequence'>): Verdict {
  const { movedOn, timersWait } = turnText.value;
  const verdict = describeVerdict(stores, table, position);
  return {
    ...verdict,
    reason: table.view > position.epoch ? movedOn(table.view) : (verdict.reason ?? timersWait),
  };
}

/** Says what the next view still needs. */
function describeWait(
  table: Table,
  { epoch, player }: Turn,
  primary: string,
): Omit<TurnDescription, 'awaited'> {
  const { view, states, byzantine, voters } = table;
  const text = turnText.value;
  if (view === epoch) return { lines: [text.awaitsNewView(epoch, primary)] };
  const isPending = [...states].some(
    ([node, { detail }]) => !byzantine.includes(node) && Number(detail['waiting']) > 0,
  );
  if (isPending) return { lines: [text.timersRun] };
  return {
    title: text.noViewChange,
    reason: text.nothingOverdue(Math.floor((voters.length - 1) / 3) + 1),
    lines: [getPrimary(table, view) === player ? text.withholdRequest : text.crashPrimary],
  };
}
