import { majority } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import { type Arrow, markIfNotSentYet } from '../../../figure/parts/arrow.js';
import { countInWords } from '../../../figure/parts/details.js';
import { network } from '../../../figure/parts/network.js';
import type { TracedMessage } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone, getValueTone } from '../../../figure/value-tone.js';
import { paxosFigureText } from '../../text.js';
import { describeMessage, describeProposer, listRounds, placeAcceptors } from '../figure-parts.js';
import { listChosenValues } from '../set-up.js';

const acceptorCount = 3;
const places = { proposer: { x: 0.25, y: 0.11 }, learner: { x: 0.75, y: 0.11 }, acceptorY: 0.7 };
const card = { width: 156, rowCount: 2 };

/** Draws the roles, and a question mark in place of each Prepare. */
export function drawQuestion(run: TracedRun): Figure {
  const [proposer = '', learner = '', ...acceptors] = run.voters;
  const value = run.getExample('pizza');
  const text = paxosFigureText.value;
  const actors = [
    {
      ...run.node(proposer),
      details: [text.proposer, { text: text.wants(value), tone: getValueTone(value) }],
      ...places.proposer,
    },
    { ...run.node(learner), details: [text.learner], ...places.learner },
    ...placeAcceptors(run, acceptors).map((acceptor) => ({ ...acceptor, y: places.acceptorY })),
  ];
  const arrows = acceptors.map((to): Arrow => ({ id: to, from: proposer, to, fate: 'ready', label: '?' }));
  return [network({ actors, card, arrows })];
}

export function drawPhase1(run: TracedRun): Figure {
  const promises = listRounds(run, 1, 'Promise').flat();
  const prepares = listRounds(run, 1, 'Prepare')
    .flat()
    .filter(({ to }) => !promises.some(({ from }) => from === to));
  return drawRoles(run, [...prepares, ...promises]);
}

/** Draws the Accept messages, and then the acceptances on their way to the learner. */
export function drawPhase2(run: TracedRun): Figure {
  const [, learner] = run.voters;
  const acceptances = listRounds(run, 1, 'Accepted')
    .flat()
    .filter(({ to, fate }) => to === learner && fate !== 'held');
  return drawRoles(run, acceptances.length > 0 ? acceptances : listRounds(run, 1, 'Accept').flat());
}

function drawRoles(run: TracedRun, messages: readonly TracedMessage[]): Figure {
  const [proposer = '', learner = '', ...acceptors] = run.voters;
  const text = paxosFigureText.value;
  const countVotes = (kind: string, node: string) => {
    const { length } = listRounds(run, 1, kind)
      .flat()
      .filter(({ to, fate }) => to === node && fate === 'delivered');
    return (
      length > 0 &&
      messages.some((each) => each.kind === kind) &&
      countInWords(kind === 'Promise' ? 'promises' : 'accepts', length, majority(acceptorCount))
    );
  };
  const lacksPromise = (node: string): boolean =>
    run.messages('Accept').length > 0 && !run.messages('Promise').some(({ from }) => from === node);
  const isPromising = (node: string): boolean =>
    messages.some(({ kind, from }) => kind === 'Promise' && from === node);
  const learned = run.observe(learner)?.detail['chosenValue']?.toString();
  const proposing = describeProposer(run, proposer);
  const actors = [
    {
      ...proposing,
      details: [...(proposing.details ?? []), countVotes('Promise', proposer)],
      ...places.proposer,
    },
    {
      ...run.node(learner),
      value: learned,
      tone: findValueTone(learned),
      details: [text.learner, countVotes('Accepted', learner)],
      ...places.learner,
    },
    ...placeAcceptors(run, acceptors).map((acceptor) => ({
      ...acceptor,
      y: places.acceptorY,
      details: acceptor.isCrashed
        ? []
        : [
            lacksPromise(acceptor.id) &&
              (acceptor.value === undefined ? text.noPromise : text.noHigherPromise),
            ...(acceptor.details ?? []),
            isPromising(acceptor.id) && text.refusesLower,
          ],
    })),
  ];
  const ids = run.notes('accepted').map(({ node }) => node);
  const regions = listChosenValues(run.events).map((value) => ({
    ids,
    label: `${countInWords('accepts', new Set(ids).size, majority(acceptorCount)).text}: ${text.chosen(value)}`,
    tone: getValueTone(value),
    isLabelBelow: true,
  }));
  const arrows = messages.map((message) => {
    const arrow = describeMessage(run, message);
    return message.kind === 'Accept' ? markIfNotSentYet(arrow) : arrow;
  });
  return [network({ actors, card, regions, arrows })];
}
