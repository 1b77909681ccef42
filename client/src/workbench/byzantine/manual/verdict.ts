import type { NodeId, Reason } from '@quorate/protocols/core';
import { redact } from '../../../ui/redaction/redact.js';
import { markUpNodeName, markUpUserText } from '../../../ui/text/sentence.js';
import type { Stores } from '../../stores/index.js';
import { phaseNames } from '../text.js';
import { findReport, getPrimary, type SlotReport, type Table } from './table.js';
import { verdictText } from './text.js';

type Position = { readonly epoch: number; readonly sequence: number };

/** What has become of a sequence number in one view, and the counts and signatures that decided it. */
export type Verdict = {
  readonly title: string;
  /** Why no other value could be executed, or what a player can try next. */
  readonly reason?: string;
  readonly lines: readonly string[];
  /** The disabled rule whose counterexample shows what this attempt lacked. */
  readonly counterexample?: 'commit-phase';
};

/** Returns the functions that put nodes and requests into a sentence. */
export function createNames({ roster }: Stores<'roster'>, table: Table) {
  const name = (node: NodeId): string => markUpNodeName(roster.nameOf(node));
  return {
    name,
    names: (reports: readonly { readonly node: NodeId }[]) =>
      table.voters.filter((voter) => reports.some(({ node }) => node === voter)).map(name),
    value(digest: unknown): string {
      const value = table.findValue(String(digest));
      return value === undefined ? verdictText.value.otherRequest : quoteValue(value);
    },
  };
}
type Names = ReturnType<typeof createNames>;

export function quoteValue(value: string): string {
  return `“${markUpUserText(redact(value))}”`;
}

export function describeVerdict(stores: Stores<'roster'>, table: Table, position: Position): Verdict {
  const [text, words] = [verdictText.value, createNames(stores, table)];
  const { value } = words;
  const correct = table.voters.filter((node) => !table.byzantine.includes(node));
  const reports = correct.flatMap((node) => findReport(table, node, position) ?? []);
  const [first, second] = groupBy(
    reports.filter(({ phase }) => phase === 'executed'),
    ({ digest }) => digest,
  );
  if (first !== undefined && second !== undefined) {
    const sides = [first, second].map((group) => describeProgress(table, group, words));
    return { title: text.broken, lines: [...sides, explainViolation(table, position, first[0].quorum)] };
  }
  const rejections = describeRejectedNewView(table, position, words);
  const unproposed = correct.filter(
    (node) => table.up.includes(node) && !reports.some((each) => each.node === node),
  );
  const current = reports.filter(({ node, phase }) => phase === 'executed' || table.up.includes(node));
  const groups = groupBy(current, (each) => describeProgress(table, [{ ...each, node: '' }], words));
  const { lines: lesson = [], ...explanation } =
    first === undefined ? {} : explainAgreement(table, first[0].quorum);
  return {
    ...explanation,
    title:
      first !== undefined
        ? text.onlyOne(value(first[0].digest), position.sequence)
        : rejections.length > 0
          ? text.rejected
          : text.none(position.sequence),
    lines: [
      ...rejections,
      ...groups.map((group) => describeProgress(table, group, words)),
      ...(unproposed.length > 0 && rejections.length === 0
        ? [text.unproposed(unproposed.map(words.name))]
        : []),
      ...describeUncountedVote(table, position, words),
      ...lesson,
    ],
  };
}

/** Says why only one value was executed, or else that the cluster does not guarantee it. */
function explainAgreement(
  { voters, byzantine, hasCommitPhase }: Table,
  quorum: number,
): Partial<Omit<Verdict, 'title'>> {
  const text = verdictText.value;
  const [nodes, faulty] = [voters.length, byzantine.length];
  if (2 * quorum - nodes <= faulty) return { reason: text.breakable(quorum, nodes) };
  const reason = text.sharedCorrectNode(quorum, nodes);
  if (!hasCommitPhase) return { reason, lines: [text.breakAcrossViews], counterexample: 'commit-phase' };
  const isSmallest = nodes === 3 * faulty + 1 && quorum === nodes - faulty;
  return { reason, lines: isSmallest ? [text.whyNodes(nodes, faulty)] : [] };
}

/** Says how far a request has come at replicas that have the same counts for it. */
function describeProgress(table: Table, group: Group<SlotReport>, { names, value }: Names): string {
  const text = verdictText.value;
  const [{ phase, digest, prepares, commits, quorum, isLearned }] = group;
  const facts = [names(group), value(digest)] as const;
  if (isLearned) return text.learned(...facts);
  if (phase === 'executed')
    return text[table.hasCommitPhase ? 'executed' : 'executedEarly'](...facts, quorum);
  if (phase === 'committed') return text.committed(...facts);
  if (phase === 'prepared') return text.fewCommits(...facts, commits, quorum);
  // The report counts the PRE-PREPARE too, but the node's card does not.
  return text.fewPrepares(...facts, prepares - 1, quorum);
}

function explainViolation(table: Table, { epoch }: Position, quorum: number): string {
  const text = verdictText.value;
  const [nodes, byzantine] = [table.voters.length, table.byzantine.length];
  const shared = 2 * quorum - nodes;
  if (listReasons(table, 'new-view-unchecked').some(({ reason }) => reason['view'] === epoch))
    return text.unchecked;
  if (shared <= 0) return text.disjoint(quorum, nodes);
  if (shared <= byzantine) return text.overlap(quorum, nodes, shared, byzantine);
  return table.hasCommitPhase ? text.otherFault : text.noCommitPhase;
}

function describeRejectedNewView(
  table: Table,
  { epoch }: Position,
  { names, value }: Names,
): readonly string[] {
  const rejections = listReasons(table, 'new-view-wrong').filter(({ reason }) => reason['view'] === epoch);
  return groupBy(rejections, ({ reason }) => String(reason['digest'])).map((group) => {
    const [{ reason }] = group;
    return verdictText.value.wrongNewView(names(group), value(reason['expected']), value(reason['digest']));
  });
}

/** Names the replicas that did not count a Byzantine vote, because the primary had signed another request. */
function describeUncountedVote(table: Table, { epoch, sequence }: Position, words: Names): readonly string[] {
  const votes = [...listReasons(table, 'prepare-mismatch'), ...listReasons(table, 'commit-mismatch')].filter(
    ({ from, info, reason }) =>
      table.byzantine.includes(from) && info.epoch === epoch && reason['sequence'] === sequence,
  );
  const [group] = groupBy(votes, ({ from, reason }) => `${from} ${reason.code} ${reason['digest']}`);
  if (group === undefined) return [];
  const [{ from, reason }] = group;
  const phase = phaseNames[reason.code === 'prepare-mismatch' ? 'Prepare' : 'Commit'];
  const { name, names, value } = words;
  return [
    verdictText.value.uncounted(
      names(group),
      name(from),
      phase,
      value(reason['digest']),
      value(reason['accepted']),
    ),
  ];
}

/** Says what a correct primary's NEW-VIEW has made of the sequence number, or returns null if there is none. */
export function describeNewView(
  stores: Stores<'roster'>,
  table: Table,
  position: Position,
  hasHidden: boolean,
): string | null {
  const { epoch, sequence } = position;
  const sent = listReasons(table, 'new-view-sent').find(({ reason }) => reason['view'] === epoch);
  if (sent === undefined || sent.node !== getPrimary(table, epoch)) return null;
  const report = findReport(table, sent.node, position);
  const lastProposed = (table.states.get(sent.node)?.slots?.low ?? 0) + Number(sent.reason['proposals']);
  if (report === undefined || report.isNull || sequence > lastProposed)
    return verdictText.value.free(sequence);
  return verdictText.value[hasHidden ? 'hiddenInVain' : 'proposedAgain'](
    createNames(stores, table).value(report.digest),
  );
}

/** Returns the messages that correct replicas have handled for this reason. */
function listReasons({ decisions, byzantine }: Table, code: string) {
  return decisions.flatMap(({ node, from, info, reasons }) => {
    const reason: Reason | undefined = reasons?.find((each) => each.code === code);
    return reason === undefined || byzantine.includes(node) ? [] : { node, from, info, reason };
  });
}

type Group<Item> = readonly [Item, ...Item[]];

function groupBy<Item>(items: readonly Item[], getKey: (item: Item) => string): readonly Group<Item>[] {
  const groups = new Map<string, Group<Item>>();
  for (const item of items) {
    const earlier = groups.get(getKey(item));
    groups.set(getKey(item), earlier === undefined ? [item] : [...earlier, item]);
  }
  return [...groups.values()];
}
