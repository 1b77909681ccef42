import { majority, type QuorumOption, quorumOptions, unreachable } from '@quorate/protocols/core';
import {
  type DurableState,
  type DurableStateOf,
  getLog,
  listZxids,
  type Situation,
} from '../situation/index.js';
import { getDefaultPromise } from './states/paxos.js';
import { fillInVotes, isContested } from './states/raft.js';
import { getDefaultAcceptedEpoch } from './states/zab.js';
import { nodeKeywords, nodeNoun, settingKeywords } from './syntax/keywords.js';
import { isRemarkLabel, mayBeHeading } from './syntax/prose.js';
import { quorumLabels } from './syntax/quorum-lines.js';
import { quote } from './syntax/quotes.js';
import { cleanProse } from './syntax/typography.js';

/** A node's line without its name and faults: what goes in the brackets, and what follows the colon. */
type StateText = { readonly details: readonly string[]; readonly body: string };

const quorumNames: { readonly [Option in QuorumOption]: string } = {
  quorumSize: 'quorum',
  phase1QuorumSize: 'phase 1 quorum',
  phase2QuorumSize: 'phase 2 quorum',
};

export function writeRuleLines({ disabledRules, quorumSizes = {} }: Situation): string[] {
  return [
    ...(disabledRules.length > 0 ? [`rules off: ${disabledRules.join(', ')}`] : []),
    ...quorumOptions.flatMap((option) =>
      quorumSizes[option] === undefined ? [] : `${quorumNames[option]}: ${quorumSizes[option]}`,
    ),
  ];
}

/** Returns text that `readSituation` reads as the same situation. It leaves out what the defaults give. */
export function writeSituation(situation: Situation): string {
  const { protocol, question, choices, nodes, partition } = situation;
  const references = nodes.map(({ name }) => writeWord(name));
  const names = nodes.map(({ name }) => name);
  const writeEntries = createEntryWriter(situation);
  const lines = nodes.map(({ name, isCrashed, byzantine, state }, position) => {
    const { details, body } =
      state === null ? { details: [], body: '' } : writeState(situation, state, position, writeEntries);
    const faults = [
      ...(isCrashed ? ['crashed'] : []),
      ...(byzantine === null ? [] : [`byzantine ${byzantine}`]),
    ];
    const brackets = [...faults, ...details].join(', ');
    if (brackets === '' && body === '' && mayBeHeading(name, names)) return `${writeName(name)}: none`;
    return `${writeName(name)}${brackets && ` (${brackets})`}:${body && ` ${body}`}`;
  });
  const terms = listStates(situation, 'raft').map(({ term }) => term);
  const lastTerm = Math.max(...nodes.map(({ state }) => getLog(state).at(-1) ?? 0));
  const highestTerm = Math.max(0, ...terms);
  return [
    `protocol: ${protocol}`,
    question !== null &&
      `question: ${isPlainProse(question) && !question.startsWith('"') ? question : quote(question)}`,
    choices.length > 0 &&
      `choices: ${choices.map((choice) => writeChoice(choice, choices.length)).join(' | ')}`,
    ...writeRuleLines(situation),
    highestTerm > lastTerm && `term: ${highestTerm}`,
    ...lines,
    partition.length > 0 &&
      `partition: ${partition.map((side) => side.map((i) => references[i]).join(', ')).join(' | ')}`,
  ]
    .filter((line) => line !== false)
    .join('\n');
}

function listStates<Kind extends DurableState['kind']>(
  { nodes }: Situation,
  kind: Kind,
): DurableStateOf<Kind>[] {
  return nodes
    .map(({ state }) => state)
    .filter((state): state is DurableStateOf<Kind> => state?.kind === kind);
}

type EntryWriter = (log: readonly number[], labels: readonly string[]) => string;

/** Returns a function that writes a log. Each value is written only in the first log that has its entry. */
function createEntryWriter({ values }: Situation): EntryWriter {
  const unwritten = new Map(values.map(({ index, epoch, value }) => [`${index} ${epoch}`, value]));
  return (log, labels) =>
    log
      .map((epoch, i) => {
        const value = unwritten.get(`${i + 1} ${epoch}`);
        unwritten.delete(`${i + 1} ${epoch}`);
        return value === undefined ? labels[i] : `${labels[i]}:${writeValue(value)}`;
      })
      .join(' ');
}

function writeState(
  situation: Situation,
  state: DurableState,
  position: number,
  writeEntries: EntryWriter,
): StateText {
  switch (state.kind) {
    case 'raft': {
      const states = listStates(situation, 'raft');
      const entries = writeEntries(state.log, state.log.map(String));
      const isHighest = states.every(({ term, log }) => Math.max(term, ...log) <= state.term);
      return {
        details: [...(isHighest ? [] : [`term ${state.term}`]), ...writeVote(situation, states, position)],
        // A lone 12 could be taken for the terms 1 and 2.
        body: /^\d\d+$/.test(entries) ? `[${entries}]` : entries,
      };
    }
    case 'paxos': {
      const { promised, accepted } = state;
      // A promise is written even where the default would give it, because a reader expects to see it.
      const promise =
        promised > 0 || getDefaultPromise(listStates(situation, 'paxos')) > 0
          ? [`promised ${promised || 'none'}`]
          : [];
      const proposal = accepted === null ? [] : [`accepted ${accepted.ballot} ${writeValue(accepted.value)}`];
      return { details: [], body: [...promise, ...proposal].join(', ') };
    }
    case 'zab': {
      const { acceptedEpoch, currentEpoch, log } = state;
      return {
        details: [
          ...(acceptedEpoch === getDefaultAcceptedEpoch(listStates(situation, 'zab'))
            ? []
            : [`acceptedEpoch ${acceptedEpoch}`]),
          ...(currentEpoch === (log.at(-1) ?? 0) ? [] : [`currentEpoch ${currentEpoch}`]),
        ],
        body: writeEntries(
          log,
          listZxids(log).map(({ epoch, counter }) => `${epoch}.${counter}`),
        ),
      };
    }
    default:
      return unreachable(state);
  }
}

function writeVote(
  { nodes, quorumSizes }: Situation,
  states: readonly DurableStateOf<'raft'>[],
  position: number,
): string[] {
  const needed = quorumSizes?.quorumSize ?? majority(nodes.length);
  const areImplied = fillInVotes(
    states.map((state) => ({ ...state, vote: undefined })),
    needed,
  ).every((vote, i) => vote === states[i]?.votedFor);
  if (areImplied) return [];
  const candidate = nodes[states[position]?.votedFor ?? -1];
  if (candidate !== undefined) return [`voted for ${writeWord(candidate.name)}`];
  return isContested(states[position]?.term ?? 0, states) ? ['voted for nobody'] : [];
}

/** Words that the reader gives a meaning in some position, apart from its keywords. */
const reserved =
  /^(?:t\d.*|none|null|nil|nobody|nothing|empty|self|itself|and|but|has|is|in|at|ballot|proposal|round|number|vs|with|for|index|indexes|indices|idx|logindex|slot|position|entry|name|id|figure\d*|table\d*|problem\d*|exercise\d*|question\d*|yes|no|true|false|ø|ε|없음|없다|비어있음|비었음|자신|본인|및|인덱스|번호|이름|(?:그림|표|문제)\d*|.*(?:에게?|logs|states?|follows|below|상태))$/i;

function isPlainWord(text: string): boolean {
  return (
    /^\p{L}[\p{L}\d]*$/u.test(text) &&
    text.normalize('NFKC') === text &&
    !reserved.test(text) &&
    !isRemarkLabel(text) &&
    !nodeNoun.test(text) &&
    (nodeKeywords.find(text) ?? settingKeywords.find(text)) === undefined
  );
}

function writeWord(text: string): string {
  return isPlainWord(text) ? text : quote(text);
}

function writeName(name: string): string {
  if (quorumLabels.find(name) !== undefined) return quote(name);
  const [first = '', second, ...others] = name.split(' ');
  const isNumbered = nodeNoun.test(first) && /^(?:\d+|[A-Z])$/.test(second ?? '');
  const isTwoWords =
    second !== undefined &&
    isPlainWord(first) &&
    isPlainWord(second) &&
    (nodeKeywords.find(name) ?? settingKeywords.find(name)) === undefined;
  return others.length === 0 && (isNumbered || isTwoWords) ? name : writeWord(name);
}

function writeValue(value: string): string {
  return /^[a-z]\d?←[a-z\d]+$/i.test(value) ? value : writeWord(value);
}

function isPlainProse(text: string): boolean {
  return cleanProse(text).trim().normalize() === text && !/[\t\u2028\u2029\p{Cs}]|^\p{M}/u.test(text);
}

function writeChoice(choice: string, count: number): string {
  const hasSeparator = /[|｜]/.test(choice) || (count === 1 && /[;,，]/.test(choice));
  return isPlainProse(choice) && !hasSeparator && !/["“”„＂'‘’「«]/.test(choice) ? choice : quote(choice);
}
