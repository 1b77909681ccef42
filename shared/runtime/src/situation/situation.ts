import {
  type Epoch,
  getChangeableRules,
  type Index,
  maxVoters,
  type NodeId,
  safetyRules,
} from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import * as v from 'valibot';
import { byzantineStrategies, getSupportedStrategies } from '../faults/index.js';
import { maxCommandTextLength } from '../trace/index.js';

/** The limits of a situation. Lengths are in UTF-16 code units. */
export const situationLimits = {
  textLength: 8_000,
  nodes: maxVoters,
  entriesPerLog: 100,
  /** The highest term, ballot or epoch. */
  epoch: 999_999,
  nameLength: 24,
  valueLength: maxCommandTextLength,
  questionLength: 400,
  choices: 9,
  choiceLength: 80,
} as const;

/** The client that the typed values are attributed to. No node has this id. */
export const situationAuthor: NodeId = 'situation';

const whole = (min: number, max: number) => v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const text = (max: number) => v.pipe(v.string(), v.minLength(1), v.maxLength(max));
const list = <Item extends v.GenericSchema>(item: Item, max: number) =>
  v.pipe(v.array(item), v.maxLength(max), v.readonly());

const EpochSchema = whole(0, situationLimits.epoch);
/** A node's position in `Situation.nodes`. */
const LineSchema = whole(0, situationLimits.nodes - 1);
const QuorumSizeSchema = v.exactOptional(whole(1, situationLimits.nodes));
const ValueSchema = text(situationLimits.valueLength);
/** The term or epoch of each entry, from index 1. ZAB's counters run from 1 within each epoch. */
const LogSchema = list(whole(1, situationLimits.epoch), situationLimits.entriesPerLog);

const DurableStateSchema = v.variant('kind', [
  v.object({ kind: v.literal('raft'), term: EpochSchema, votedFor: v.nullable(LineSchema), log: LogSchema }),
  v.object({
    kind: v.literal('paxos'),
    promised: EpochSchema,
    accepted: v.nullable(v.object({ ballot: whole(1, situationLimits.epoch), value: ValueSchema })),
  }),
  v.object({ kind: v.literal('zab'), acceptedEpoch: EpochSchema, currentEpoch: EpochSchema, log: LogSchema }),
]);

const SituationNodeSchema = v.object({
  name: text(situationLimits.nameLength),
  isCrashed: v.boolean(),
  byzantine: v.nullable(v.picklist(byzantineStrategies)),
  /** Null under a protocol whose state cannot be typed. */
  state: v.nullable(DurableStateSchema),
});

const SituationFieldsSchema = v.object({
  protocol: text(32),
  question: v.nullable(text(situationLimits.questionLength)),
  /** The answers to offer if the question is asked as a poll. */
  choices: list(text(situationLimits.choiceLength), situationLimits.choices),
  nodes: v.pipe(list(SituationNodeSchema, situationLimits.nodes), v.minLength(1)),
  /** The entries that have a value. Entries with the same index and epoch are the same in every log. */
  values: list(
    v.object({ index: whole(1, situationLimits.entriesPerLog), epoch: EpochSchema, value: ValueSchema }),
    situationLimits.nodes * situationLimits.entriesPerLog,
  ),
  /** The sides of a partition, which cannot reach each other. Empty if there is none. */
  partition: list(list(LineSchema, situationLimits.nodes), situationLimits.nodes),
  disabledRules: list(v.picklist(safetyRules), safetyRules.length),
  /** The quorums whose size is not the standard one. Absent if there are none. */
  quorumSizes: v.exactOptional(
    v.object({
      quorumSize: QuorumSizeSchema,
      phase1QuorumSize: QuorumSizeSchema,
      phase2QuorumSize: QuorumSizeSchema,
    }),
  ),
});

/**
 * Validates a situation from another tab, a link or a file, as far as the nodes need in order to recover from it.
 * Whether the protocol can produce it is checked when its text is read.
 */
export const SituationSchema: v.GenericSchema<Situation> = v.pipe(
  SituationFieldsSchema,
  v.check((situation) => fitsProtocol(situation), 'its protocol has no such nodes, strategies or rules'),
  v.check((situation) => isRecoverable(situation), 'the nodes cannot start from this situation'),
);

/**
 * How a run starts: each node's durable state and faults, with nothing left out. Rooms, links and recordings store it
 * in this form, so that every tab starts from the same state however its browser would read the text.
 */
export type Situation = v.InferOutput<typeof SituationFieldsSchema>;
export type SituationNode = v.InferOutput<typeof SituationNodeSchema>;
export type DurableState = v.InferOutput<typeof DurableStateSchema>;
export type DurableStateOf<Kind extends DurableState['kind']> = Extract<DurableState, { kind: Kind }>;

function fitsProtocol({ protocol, nodes, disabledRules, quorumSizes = {} }: Situation): boolean {
  const manifest = findManifest(protocol);
  if (manifest === null) return false;
  const { rules, quorums } = getChangeableRules(manifest);
  const strategies = getSupportedStrategies(manifest);
  return (
    nodes.length >= manifest.voters.min &&
    nodes.length <= manifest.voters.max &&
    nodes.every(({ byzantine }) => byzantine === null || strategies.includes(byzantine)) &&
    disabledRules.every((rule) => rules.includes(rule)) &&
    Object.entries(quorumSizes).every(
      ([option, size]) => size <= nodes.length && quorums.some((each) => each === option),
    )
  );
}

function isRecoverable({ protocol, nodes, partition, values }: Situation): boolean {
  const isLine = (line: number | null): boolean => (line ?? 0) < nodes.length;
  const isValid = (state: DurableState): boolean =>
    state.kind === protocol &&
    (state.kind !== 'raft' || isLine(state.votedFor)) &&
    getLog(state).every((epoch, i, log) => epoch >= (log[i - 1] ?? 0));
  return (
    nodes.every(({ state }) => state === null || isValid(state)) &&
    areDistinct(nodes.map(({ name }) => name)) &&
    partition.flat().every(isLine) &&
    areDistinct(partition.flat()) &&
    values.reduce((sum, { value }) => sum + value.length, 0) <= situationLimits.textLength
  );
}

function areDistinct(items: readonly unknown[]): boolean {
  return new Set(items).size === items.length;
}

/** Returns the term or epoch of each entry in a node's log, which is empty if its protocol has none. */
export function getLog(state: DurableState | null): readonly Epoch[] {
  return state === null || state.kind === 'paxos' ? [] : state.log;
}

/** Returns the value of the entry at an index and epoch, or null if it has none. */
export function findEntryValue({ values }: Situation, index: Index, epoch: Epoch): string | null {
  return values.find((entry) => entry.index === index && entry.epoch === epoch)?.value ?? null;
}
