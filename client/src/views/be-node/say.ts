import type { Stop } from '../../be-node/index.js';
import { isolated, runStrings } from '../../strings/index.js';
import { protocolName } from '../parts/protocol-names.js';

/** The display names of the other nodes, keyed by id. The learner's own node has none. */
const names: { readonly [node: string]: string } = { n2: 'Ada', n3: 'Jun', n4: 'Minji', n5: 'Lea' };

/** Returns a node's name for use in a sentence. */
export function nameOf(node: string): string {
  const name = names[node];
  return name === undefined ? runStrings.value.beNode.yourself : isolated(name);
}

/** Returns a sentence that describes the incoming message. */
export function sayAsked(stop: Stop): string {
  const { raft, paxos } = runStrings.value.beNode;
  if (stop.rule === 'propose') return paxos.whichWord(stop.wanted, stop.number);
  const { protocol, asked } = stop;
  const who = nameOf(asked.from);
  if (protocol === 'paxos') {
    const { number, word } = asked;
    return word === null ? paxos.asksPromise(who, number) : paxos.proposes(who, number, word);
  }
  const { wants, term, entries } = asked;
  if (wants === 'vote') return raft.asksForVote(who, term);
  const words = entries.flatMap(({ word }) => (word === null ? [] : [`“${word}”`]));
  return words.length === 0 ? raft.leads(who, term) : raft.sends(who, term, words.join(', '));
}

/** Returns a sentence that describes what the learner's node has promised, accepted or voted for. */
export function sayKnown(stop: Stop): string {
  const { raft, paxos } = runStrings.value.beNode;
  if (stop.rule === 'propose')
    return stop.told.map(({ from, number, word }) => paxos.told(nameOf(from), number, word)).join(' ');
  const { protocol, known } = stop;
  if (protocol === 'paxos') {
    const { promised, accepted } = known;
    const promise = paxos.promised(promised);
    return accepted === null ? promise : `${promise} ${paxos.accepted(accepted.number, accepted.word)}`;
  }
  const { term, leads, votedFor } = known;
  if (leads) return raft.youLead(term);
  return votedFor === null ? raft.notVoted(term) : raft.voted(term, nameOf(votedFor));
}

/** Returns the label of each possible answer. */
export function sayChoices(stop: Stop): { readonly [answer: string]: string } {
  const { accept, refuse, raft, paxos } = runStrings.value.beNode;
  if (stop.rule === 'propose') {
    const words = [stop.wanted, ...stop.told.map(({ word }) => word)];
    return Object.fromEntries(words.map((word) => [word, paxos.propose(word)]));
  }
  const { protocol, asked } = stop;
  if (protocol === 'paxos') return { yes: asked.word === null ? paxos.promise : accept, no: refuse };
  if (asked.wants === 'vote') return { yes: raft.vote(nameOf(asked.from)), no: raft.noVote };
  return { yes: accept, no: refuse };
}

/** Returns feedback that states the protocol's answer and whether the learner matched it. */
export function sayAnswer(stop: Stop, isRight: boolean): string {
  const said = runStrings.value.beNode[isRight ? 'right' : 'wrong'];
  const name = protocolName(stop.protocol);
  return stop.rule === 'propose' ? said.word(name, stop.answer) : said[stop.answer](name);
}

/** Returns the explanation of the protocol's answer. */
export function sayWhy(stop: Stop): string {
  const { raft, paxos } = runStrings.value.beNode;
  if (stop.rule === 'propose') return paxos.highestWord(stop.answer);
  const { protocol, scene, known, asked } = stop;
  const who = nameOf(asked.from);
  return protocol === 'paxos'
    ? paxos.because[scene](who, known.accepted?.word ?? '')
    : raft.because[scene](who, nameOf(known.votedFor ?? ''));
}

/** Returns the protocol rule that determined the answer, with its reference in the paper. */
export function sayRule({ protocol, rule }: Stop): string {
  const { raft, paxos } = runStrings.value.beNode;
  return protocol === 'paxos' ? paxos.rules[rule] : raft.rules[rule];
}
