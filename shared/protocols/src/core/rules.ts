/** The publications that the tables of rules cite. */
export type Paper =
  | 'raft'
  | 'raft-dissertation'
  | 'paxos-made-simple'
  | 'paxos-made-live'
  | 'zab'
  | 'zookeeper'
  | 'pbft';

/** The types of the values on which a node decides, by the kind that decides how a view shows them. */
export type ReasonValueTypes = {
  readonly number: number;
  readonly flag: boolean;
  readonly node: string;
  /** An `Observation.role`. */
  readonly role: string;
  /** Digits and punctuation that are shown as they are, such as the zxid `(2, 1)`. */
  readonly token: string;
  /** Text that a user has written. */
  readonly value: string;
  /** A prefix of a proposal's digest, as in `SequenceNumberProgress`. */
  readonly digest: string;
};

/** The kind of a reason's value. With a question mark, the value may be null. */
export type ReasonValueKind = keyof ReasonValueTypes | `${keyof ReasonValueTypes}?`;

/** What a node has done with a message. A node that has `acted` was prompted by a timer or by its own progress. */
export type RuleOutcome = 'accepted' | 'rejected' | 'ignored' | 'held' | 'acted';

/** One branch of a rule: its outcome, and the values that the code compares there. */
export type ReasonSpec = {
  readonly outcome: RuleOutcome;
  readonly values: { readonly [name: string]: ReasonValueKind };
  /** True if the event log lists each message with this reason, because no note reports it. */
  readonly isListed?: true;
  /** True if the branch changes nothing that the event log reports, so that it explains none of its rule's lines. */
  readonly isRoutine?: true;
};

/** A row of a protocol's table of rules. A run can switch it off if the protocol's manifest lists its id. */
export type RuleSpec = {
  /** Rules of one group are shown together, in the table's order, like the lines of a procedure. */
  readonly group: string;
  /** The paper and its section, or null for a rule that Quorate adds. */
  readonly source: readonly [paper: Paper, section: string] | null;
  /** The kinds of message that a node sends under the rule, as in `MessageDisplayInfo`. Refusals have reasons instead. */
  readonly sends?: readonly string[];
  /** The rule's branches. Their codes are unique in the table, and recordings store them. */
  readonly reasons: { readonly [code: string]: ReasonSpec };
  /** The codes of the event log's lines that follow from the rule, such as `note:committed` or `role:leader`. */
  readonly events?: readonly string[];
};

/** A protocol's rules by id. Their sentences are in `client/src/protocols`. */
export type RuleTable = { readonly [rule: string]: RuleSpec };

/** The branch of a rule that a process has taken, with the values that decided it. */
export type Reason = { readonly code: string; readonly [value: string]: string | number | boolean | null };

/** Maximum number of reasons that the trace carries for one step. */
export const maxReasonsPerStep = 4;

/** The specifications of all reasons in a table, as a union of `{ code, spec }`. */
export type ReasonSpecsOf<Table extends RuleTable> = {
  [Rule in keyof Table]: {
    [Code in keyof Table[Rule]['reasons'] & string]: { code: Code; spec: Table[Rule]['reasons'][Code] };
  }[keyof Table[Rule]['reasons'] & string];
}[keyof Table];

/** The types of a reason's values. */
export type ReasonValues<Spec extends ReasonSpec> = {
  readonly [Name in keyof Spec['values']]: Spec['values'][Name] extends `${infer Kind extends keyof ReasonValueTypes}?`
    ? ReasonValueTypes[Kind] | null
    : ReasonValueTypes[Spec['values'][Name] & keyof ReasonValueTypes];
};

/** The union of a table's reasons. A handler that returns it cannot have a branch without a rule. */
export type ReasonOf<Table extends RuleTable> =
  ReasonSpecsOf<Table> extends infer Each
    ? Each extends { code: infer Code; spec: infer Spec extends ReasonSpec }
      ? { readonly code: Code } & ReasonValues<Spec>
      : never
    : never;

/** Returns the rule to which a reason's code belongs, or undefined if the table lacks the code. */
export function findRuleOfReason(
  table: RuleTable,
  code: string,
): { readonly rule: string; readonly spec: ReasonSpec } | undefined {
  for (const [rule, { reasons }] of Object.entries(table)) {
    const spec = Object.hasOwn(reasons, code) ? reasons[code] : undefined;
    if (spec !== undefined) return { rule, spec };
  }
  return undefined;
}
