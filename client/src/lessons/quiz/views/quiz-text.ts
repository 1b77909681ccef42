import { getProtocolName } from '../../../protocols/registry.js';
import { markUpNodeName } from '../../../ui/text/sentence.js';
import type { QuizQuestion } from '../index.js';
import { studentName } from '../names.js';
import { quizText } from '../text.js';

/** Returns a node's name for use in a sentence. */
export function quizNodeName(name: string): string {
  return name === studentName ? quizText.value.yourself : markUpNodeName(name);
}

/** Returns a sentence that describes the incoming message. */
export function describeIncomingMessage(stop: QuizQuestion): string {
  const { raft, paxos } = quizText.value;
  if (stop.rule === 'propose') return paxos.whichValue(stop.wanted, stop.number);
  const { protocol, asked } = stop;
  const who = quizNodeName(asked.from);
  if (protocol === 'paxos') {
    const { number, value } = asked;
    return value === null ? paxos.asksPromise(who, number) : paxos.proposes(who, number, value);
  }
  const { wants, term, entries } = asked;
  if (wants === 'vote') return raft.asksForVote(who, term);
  const values = entries.flatMap(({ value }) => (value === null ? [] : [`“${value}”`]));
  return values.length === 0 ? raft.leads(who, term) : raft.sends(who, term, values.join(', '));
}

/** Returns a sentence that describes what the student's node has promised, accepted or voted for. */
export function describeNodeState(stop: QuizQuestion): string {
  const { raft, paxos } = quizText.value;
  if (stop.rule === 'propose')
    return stop.priorAccepts
      .map(({ from, number, value }) => paxos.reported(quizNodeName(from), number, value))
      .join(' ');
  const { protocol, known } = stop;
  if (protocol === 'paxos') {
    const { promised, accepted } = known;
    const promise = paxos.promised(promised);
    return accepted === null ? promise : `${promise} ${paxos.accepted(accepted.number, accepted.value)}`;
  }
  const { term, leads, votedFor } = known;
  if (leads) return raft.youLead(term);
  return votedFor === null ? raft.notVoted(term) : raft.voted(term, quizNodeName(votedFor));
}

/** Returns the label of each possible answer. */
export function getChoiceLabels(stop: QuizQuestion): { readonly [answer: string]: string } {
  const { accept, reject, raft, paxos } = quizText.value;
  if (stop.rule === 'propose') {
    const values = [stop.wanted, ...stop.priorAccepts.map(({ value }) => value)];
    return Object.fromEntries(values.map((value) => [value, paxos.propose(value)]));
  }
  const { protocol, asked } = stop;
  if (protocol === 'paxos') return { yes: asked.value === null ? paxos.promise : accept, no: reject };
  if (asked.wants === 'vote') return { yes: raft.vote(quizNodeName(asked.from)), no: raft.noVote };
  return { yes: accept, no: reject };
}

/** Returns feedback that states the protocol's correct response and whether the student chose it. */
export function describeCorrectAnswer(stop: QuizQuestion, isRight: boolean): string {
  const feedback = quizText.value[isRight ? 'right' : 'wrong'];
  const name = getProtocolName(stop.protocol);
  return stop.rule === 'propose' ? feedback.word(name, stop.answer) : feedback[stop.answer](name);
}

/** Returns the explanation of the protocol's answer. */
export function explainAnswer(stop: QuizQuestion): string {
  const { raft, paxos } = quizText.value;
  if (stop.rule === 'propose') return paxos.highestValue(stop.answer);
  const { protocol, scenario, known, asked } = stop;
  const who = quizNodeName(asked.from);
  return protocol === 'paxos'
    ? paxos.because[scenario](who, known.accepted?.value ?? '')
    : raft.because[scenario](who, quizNodeName(known.votedFor ?? studentName));
}

/** Returns the protocol rule that determined the answer, with its reference in the paper. */
export function describeProtocolRule({ protocol, rule }: QuizQuestion): string {
  const { raft, paxos } = quizText.value;
  return protocol === 'paxos' ? paxos.rules[rule] : raft.rules[rule];
}
