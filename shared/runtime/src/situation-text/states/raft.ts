import type { Epoch } from '@quorate/protocols/core';
import { takeNode } from '../cluster.js';
import { refuse } from '../problems.js';
import type { NodeDraft } from '../syntax/draft.js';
import { isNothing } from '../syntax/keywords.js';
import { Cursor, joinTokens } from '../syntax/tokens.js';
import {
  collectValues,
  countCommonEntries,
  describeConflict,
  getEntriesBefore,
  isAhead,
  listPairs,
  readEpochField,
  type StateReader,
  type TypedLog,
} from './common.js';
import { readRaftLogs } from './raft-logs.js';

/** A node's term and log, and its vote: a node's position, null for nobody, or undefined if it is left out. */
type Voter = {
  readonly term: Epoch;
  readonly log: readonly Epoch[];
  readonly vote: number | null | undefined;
};
type Server = TypedLog & Voter & { readonly isTermTyped: boolean };

export const raftReader: StateReader = {
  fields: ['term', 'votedFor', 'log'],
  read(nodes, disabledRules, { needed, isSafe }) {
    const servers = readServers(nodes);
    const savesVotes = !disabledRules.includes('save-vote');
    const hasOneLeaderPerTerm = savesVotes && isSafe;
    const matchesLogs = hasOneLeaderPerTerm && !disabledRules.includes('log-consistency-check');
    for (const server of servers) checkOwnState(server);
    if (matchesLogs) for (const [server, other] of listPairs(servers)) checkLogMatching(server, other);
    const values = collectValues(servers, (server, other, i) =>
      refuse(server.line, {
        kind: hasOneLeaderPerTerm ? 'twoValues' : 'untypableValues',
        ...describeConflict(server, other),
        index: i + 1,
        term: server.log[i] ?? 0,
      }),
    );
    for (const server of servers) checkVote(server, servers, savesVotes);
    const restrictsElections = matchesLogs && !disabledRules.includes('election-restriction');
    for (const term of new Set(servers.flatMap(({ log }) => log)))
      checkElection(term, servers, { needed, savesVotes, restrictsElections });
    const votes = fillInVotes(servers, needed);
    return {
      states: servers.map(({ term, log }, i) => ({ kind: 'raft', term, votedFor: votes[i] ?? null, log })),
      values,
    };
  },
};

function readServers(nodes: readonly NodeDraft[]): Server[] {
  const logs = readRaftLogs(nodes);
  const terms = nodes.map(({ fields }) => readEpochField(fields.get('term')));
  const highest = Math.max(...terms.map((term) => term ?? 0), ...logs.flatMap(({ log }) => log));
  return logs.map((log, i) => ({
    ...log,
    term: terms[i] ?? highest,
    isTermTyped: terms[i] !== undefined,
    vote: readVote(nodes, i),
  }));
}

function readVote(nodes: readonly NodeDraft[], position: number): Voter['vote'] {
  const field = nodes[position]?.fields.get('votedFor');
  if (field === undefined) return undefined;
  const { line, keyword, tokens } = field;
  if (tokens.length === 0) refuse(line, { kind: 'unexpected', text: keyword });
  const text = joinTokens(tokens);
  if (!nodes.some(({ name }) => name === text) || tokens[0]?.kind !== 'quoted') {
    // A table's dash may mean either "nobody" or "not given", and only the latter can never be contradicted.
    if (/^(?:-+|\?)$/.test(text)) return undefined;
    if (tokens.every(isNothing) || /^(?:no one|-1)$/i.test(text)) return null;
    if (/^(?:self|itself|자신|자기 자신|본인)$/i.test(text)) return position;
  }
  const cursor = new Cursor(tokens, line);
  const candidate = takeNode(cursor, nodes);
  cursor.expectEnd();
  return candidate;
}

function checkOwnState({ line, log, term }: Server): void {
  log.forEach((each, i) => {
    const previous = log[i - 1] ?? 0;
    if (each < previous) refuse(line, { kind: 'decreasingTerms', index: i + 1, term: each, previous });
  });
  const lastTerm = log.at(-1) ?? 0;
  if (term < lastTerm) refuse(line, { kind: 'termBelowLog', term, lastTerm });
}

/** Up to its last entry of a term, a log is a prefix of the log of that term's only leader (section 5.3). */
function checkLogMatching(server: Server, other: Server): void {
  const common = countCommonEntries(server.log, other.log);
  if (common >= Math.min(server.log.length, other.log.length)) return;
  const conflict = { ...describeConflict(server, other), differsAt: common + 1 };
  const same = server.log.findIndex((term, i) => i > common && term === other.log[i]);
  if (same >= 0)
    refuse(server.line, { kind: 'logMatching', ...conflict, index: same + 1, term: server.log[same] ?? 0 });
  const otherTerms = new Set(other.log.slice(common));
  const term = server.log.slice(common).find((each) => otherTerms.has(each));
  if (term !== undefined) refuse(server.line, { kind: 'twoLeaders', ...conflict, term });
}

/** A candidate stores its term and its own vote before it asks for others (section 5.2). */
function checkVote(server: Server, servers: readonly Server[], savesVotes: boolean): void {
  const { line, term, vote } = server;
  const candidate = servers[vote ?? -1];
  if (candidate === undefined) return;
  if (term === 0) refuse(line, { kind: 'voteWithoutTerm' });
  if (
    candidate.term < term ||
    (savesVotes && candidate.term === term && candidate.vote !== undefined && candidate.vote !== vote)
  )
    refuse(line, { kind: 'voteWithoutCandidate', ...describeConflict(server, candidate), term });
}

type ElectionRules = {
  readonly needed: number;
  readonly savesVotes: boolean;
  readonly restrictsElections: boolean;
};

/** A term with entries had a leader, for which a quorum voted. */
function checkElection(
  term: Epoch,
  servers: readonly Server[],
  { needed, savesVotes, restrictsElections }: ElectionRules,
): void {
  const holder = servers.find(({ log }) => log.includes(term));
  if (holder === undefined) return;
  const { line } = holder;
  const reached = servers.filter((server) => server.term >= term);
  if (reached.length < needed)
    refuse(line, { kind: 'termWithoutMajority', term, count: reached.length, needed });
  if (savesVotes && listPossibleLeaders(term, servers, needed).length === 0)
    refuse(line, { kind: 'termWithoutVotes', term });
  if (!restrictsElections) return;
  // A node that is still in this term has had no later leader, so it held these older entries when it voted. A node
  // in a later term may have received them afterwards, and so may one whose term the text leaves open.
  const leaderLog = getEntriesBefore(holder.log, term);
  const hasRefused = ({ isTermTyped, term: own, log }: Server): boolean =>
    isTermTyped && own === term && !log.includes(term) && isAhead(log, leaderLog);
  if (reached.filter((server) => !hasRefused(server)).length < needed)
    refuse(line, { kind: 'electionRestriction', term });
}

/** Returns the positions of the nodes that a quorum can have voted for in a term. */
function listPossibleLeaders(term: Epoch, voters: readonly Voter[], needed: number): number[] {
  return [...voters.keys()].filter((candidate) => {
    const mayHaveVoted = voters.map(
      (voter, i) =>
        voter.term > term ||
        (voter.term === term && (getKnownVote(voters, i) ?? candidate) === candidate && voter.vote !== null),
    );
    return mayHaveVoted[candidate] === true && mayHaveVoted.filter(Boolean).length >= needed;
  });
}

/** Returns a node's typed vote, or the node itself if another one's vote shows that it is a candidate. */
function getKnownVote(voters: readonly Voter[], position: number): Voter['vote'] {
  const own = voters[position];
  if (own?.vote !== undefined) return own.vote;
  return voters.some(({ term, vote }) => term === own?.term && vote === position) ? position : undefined;
}

/** Returns whether a term has entries, and a node in an earlier term could still campaign in it. */
export function isContested(term: Epoch, voters: readonly Omit<Voter, 'vote'>[]): boolean {
  return voters.some(({ log }) => log.includes(term)) && voters.some((voter) => voter.term < term);
}

/**
 * Returns every node's vote. An omitted one is for nobody, unless its term is contested. It then goes to the
 * likeliest leader, so that the term cannot get a second one.
 */
export function fillInVotes(voters: readonly Voter[], needed: number): (number | null)[] {
  return voters.map(({ term, vote }, position) => {
    if (vote !== undefined) return vote;
    if (!isContested(term, voters)) return null;
    const countEntries = (candidate: number): number =>
      voters[candidate]?.log.filter((each) => each === term).length ?? 0;
    const [leader = null] = listPossibleLeaders(term, voters, needed).sort(
      (a, b) => countEntries(b) - countEntries(a),
    );
    return getKnownVote(voters, position) ?? leader;
  });
}
