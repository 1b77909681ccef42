import type { ReadonlySignal } from '@preact/signals';
import {
  findRuleOfReason,
  getOwn,
  type Reason,
  type ReasonSpec,
  type ReasonSpecsOf,
  type ReasonValueKind,
  type ReasonValues,
  type RuleOutcome,
  type RuleTable,
} from '@quorate/protocols/core';
import type { TracedStep } from '../cluster/state/view-state/state.js';
import { papersText } from './common/papers.text.js';

/** A rule in plain words. */
export type RuleText = {
  /** A few words, such as "One vote per term". */
  readonly name: string;
  /** The rule itself. A node that follows only the statements of a table must be safe. */
  readonly statement: string;
  /** A sentence on what could go wrong without the rule. */
  readonly prevents: string;
};

/** What a node did, and the values that it compared. Each is complete without the other and without the message. */
export type ReasonText = { readonly did: string; readonly because: string };

/** The names of the node that applied a rule, and of the sender of the message that it handled. */
type Parties = { readonly me: string; readonly from: string };

/**
 * The sentences of a table of rules. A reason's function receives its values ready to be shown: a node's name, a role's
 * label, a quoted value, or the commands that a digest stands for.
 */
export type RulesText<Table extends RuleTable> = {
  readonly groups: { readonly [Group in Table[keyof Table]['group']]: string };
  readonly rules: { readonly [Rule in keyof Table]: RuleText };
  readonly reasons: {
    readonly [Each in ReasonSpecsOf<Table> as Each['code']]: (
      values: Each['spec'] extends ReasonSpec ? ReasonValues<Each['spec']> & Parties : never,
    ) => ReasonText;
  };
};

type AnyRulesText = {
  readonly groups: { readonly [group: string]: string };
  readonly rules: { readonly [rule: string]: RuleText };
  readonly reasons: { readonly [code: string]: (values: never) => ReasonText };
};

/** A protocol's table of rules with its sentences in the current language. */
export type RuleBook<Id extends string = string> = {
  readonly table: { readonly [rule in Id]: RuleTable[string] };
  readonly text: ReadonlySignal<AnyRulesText>;
};

export function createRuleBook<Table extends RuleTable>(
  table: Table,
  text: ReadonlySignal<RulesText<Table> & AnyRulesText>,
): RuleBook<keyof Table & string> {
  return { table, text };
}

/** A row of a table of rules, in the current language. */
export type Rule = RuleText & {
  readonly id: string;
  /** The heading of the rules among which it stands. */
  readonly group: string;
  /** The paper and its section, such as "Raft §5.3", or a remark that Quorate adds the rule. */
  readonly source: string;
};

export function getRule<Id extends string>({ table, text }: RuleBook<Id>, id: Id): Rule {
  const { group, source } = table[id];
  const words = text.value.rules[id];
  if (words === undefined) throw new Error(`The rule "${id}" has no text.`);
  return {
    ...words,
    id,
    group: text.value.groups[group] ?? group,
    source: source === null ? papersText.value.own : `${papersText.value.papers[source[0]]} §${source[1]}`,
  };
}

/** Returns all rules in the table's order. */
export function listRules(book: RuleBook): readonly Rule[] {
  return Object.keys(book.table).map((id) => getRule(book, id));
}

/** Returns the rules under which a node sends this kind of message. */
export function listRulesThatSend(book: RuleBook, kind: string): readonly Rule[] {
  return listRules(book).filter(({ id }) => book.table[id]?.sends?.includes(kind));
}

/** Turns the values of a reason into text. The results may contain the markup that `Sentence` renders. */
export type ValueFormatters = {
  readonly [kind in 'node' | 'role' | 'value' | 'digest']: (value: string) => string;
};

/** A rule, and how a node applied it. `reason` is null if the trace has no values to show. */
export type Explanation = {
  readonly rule: Rule;
  readonly reason: (ReasonText & { readonly outcome: RuleOutcome }) | null;
};

/** Explains each reason of a step. It omits those that do not fit the table, because another tab wrote them. */
export function explainStep(
  book: RuleBook,
  step: TracedStep,
  format: ValueFormatters,
): readonly Explanation[] {
  const parties = {
    me: format.node(step.node),
    from: step.from === undefined ? '–' : format.node(step.from),
  };
  return (step.reasons ?? []).flatMap((reason) => {
    const found = findRuleOfReason(book.table, reason.code);
    const describe = getOwn(book.text.value.reasons, reason.code);
    if (found === undefined || describe === undefined) return [];
    const values = Object.entries(found.spec.values).map(([name, kind]) => [
      name,
      formatValue(kind, reason[name], format),
    ]);
    if (values.some(([, value]) => value === undefined)) return [];
    // The values have just been checked against the table, from which the function's parameter is derived.
    const words = describe({ ...Object.fromEntries(values), ...parties } as never);
    return { rule: getRule(book, found.rule), reason: { ...words, outcome: found.spec.outcome } };
  });
}

/**
 * Explains a line of the event log with those reasons of its step that can cause it. Without any, as in a recording of
 * version 2.2, it returns the rule alone if only one fits.
 */
export function explainEvent(
  book: RuleBook,
  code: string,
  step: TracedStep,
  format: ValueFormatters,
): readonly Explanation[] {
  const ids = Object.entries(book.table).flatMap(([id, { events }]) => (events?.includes(code) ? id : []));
  const reasons = (step.reasons ?? []).filter(
    (reason) => findRuleOfReason(book.table, reason.code)?.spec.isRoutine !== true,
  );
  const explained = explainStep(book, { ...step, reasons }, format).filter(({ rule }) =>
    ids.includes(rule.id),
  );
  return explained.length > 0 || ids.length !== 1
    ? explained
    : ids.map((id) => ({ rule: getRule(book, id), reason: null }));
}

/** Returns undefined if the value is not of this kind. */
function formatValue(
  kind: ReasonValueKind,
  value: Reason[string] | undefined,
  format: ValueFormatters,
): Reason[string] | undefined {
  if (value === null) return kind.endsWith('?') ? null : undefined;
  const base = kind.replace('?', '');
  if (base === 'number') return typeof value === 'number' && Number.isFinite(value) ? value : undefined;
  if (base === 'flag') return typeof value === 'boolean' ? value : undefined;
  if (typeof value !== 'string') return undefined;
  if (base === 'token') return /^[\d:.(), ]{1,40}$/.test(value) ? value : undefined;
  return getOwn(format, base)?.(value);
}
