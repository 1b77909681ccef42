import { CounterSchema, maxVoters } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { Situation } from '@quorate/runtime/situation';
import * as v from 'valibot';
import { ChangedRulesSchema, LostDisksSchema } from '../../../api/changed-rules.js';
import { ReportedStateSchema, ReportedVoterSchema } from '../../../api/reported-nodes.js';
import type { GroupReport } from '../../../api/types.js';
import { getProtocolName, getProtocolView } from '../../../protocols/registry.js';
import { redact } from '../../../ui/redaction/redact.js';
import { recordText } from '../../record/text.js';
import { groupStatusText } from '../text.js';

const runFields = {
  protocol: v.string(),
  epoch: CounterSchema,
  rules: v.exactOptional(ChangedRulesSchema),
  lostDisks: v.exactOptional(LostDisksSchema),
};

/** The logs of a group's free cluster. Members appear only as ids, so the class record can store it. */
export const GroupLogsSchema = v.object({
  ...runFields,
  leader: v.nullable(v.string()),
  voters: v.pipe(v.array(ReportedVoterSchema), v.maxLength(maxVoters)),
  spares: v.array(v.object({ id: v.string(), name: v.string() })),
  /** The latest committed commands, oldest first. Empty if the voters' states show their values. */
  commands: v.array(v.string()),
});
export type GroupLogs = v.InferOutput<typeof GroupLogsSchema>;

/** A group's logs as they are shown. They have no commands, so groups with the same terms have equal values. */
export const NamedLogsSchema = v.object({
  ...runFields,
  rows: v.array(
    v.object({
      name: v.string(),
      isLeader: v.boolean(),
      isDown: v.boolean(),
      state: v.nullable(ReportedStateSchema),
    }),
  ),
});
export type NamedLogs = v.InferOutput<typeof NamedLogsSchema>;

/** Returns the logs in a report, or null if it has no node's state. */
export function readGroupLogs(report: GroupReport | null): GroupLogs | null {
  if (!report?.run?.logs?.some(({ state }) => state !== null)) return null;
  const { protocol, epoch, leader, logs, decided, rules, lostDisks } = report.run;
  const spares = report.spares.map(({ id, name }) => ({ id, name }));
  const commands = logs.some(({ state }) => state?.kind === 'log') ? [...decided] : [];
  return {
    protocol,
    epoch,
    leader,
    voters: [...logs],
    spares,
    commands,
    ...(rules && { rules }),
    ...(lostDisks && { lostDisks }),
  };
}

/** Names each voter after its line of the situation, or else as its group has seen it. */
export function nameLogs(
  { protocol, epoch, leader, voters, spares, rules, lostDisks }: GroupLogs,
  situation: Situation | undefined,
  findMemberName: (id: string) => string | undefined,
): NamedLogs {
  const rows = voters
    .toSorted((a, b) => (a.line ?? maxVoters) - (b.line ?? maxVoters))
    .map(({ id, line, isDown, state }, i) => ({
      name:
        situation?.nodes[line ?? -1]?.name ??
        findMemberName(id) ??
        spares.find((spare) => spare.id === id)?.name ??
        recordText.value.anonymousNode(i + 1),
      isLeader: id === leader && !isDown && findManifest(protocol)?.kind === 'log',
      isDown,
      state,
    }));
  return { protocol, epoch, rows, ...(rules && { rules }), ...(lostDisks && { lostDisks }) };
}

/** Says who leads or which value is chosen. `mayQuote` accepts the values that the sentence may contain. */
export function describeLogs(
  { protocol, epoch, rows }: NamedLogs,
  mayQuote: (value: string) => boolean = () => true,
): string {
  const kind = findManifest(protocol)?.kind;
  // A report can name any protocol.
  if (kind === undefined) return '';
  if (kind === 'decision') {
    const { decided, hasChosen } = groupStatusText.value;
    const chosen = rows.flatMap(({ state }) => (state?.kind === 'acceptor' ? (state.chosen ?? []) : []));
    if (chosen.length === 0) return decided.decision.none;
    return chosen.every(mayQuote)
      ? decided.decision.some([...new Set(chosen)].map(redact).join(', '))
      : hasChosen;
  }
  if (kind !== 'log') return getProtocolName(protocol);
  const { wording } = getProtocolView(protocol).text.value;
  const leader = rows.find(({ isLeader }) => isLeader);
  const label = wording.epochLabel(epoch);
  return leader === undefined
    ? wording.groupNoLeader(label)
    : wording.groupLeader(redact(leader.name), label);
}
