import type { GroupInfo } from '../../../api/types.js';
import type { RoomSignals } from '../../../room/index.js';
import { stripMarkup } from '../../../ui/text/sentence.js';
import { describeLostDisks, describeRules } from '../../../workbench/rules/describe-rules.js';
import { type ClassInfo, findOrAppend, followRoom, omitLogs, updateRecord } from '../../record/record.js';
import { describeActivity, getAssignedSituation } from '../activity.js';
import { describeLogs, type GroupLogs, nameLogs, readGroupLogs } from '../logs/group-logs.js';
import { readRecordedLogs } from './compare-clusters.js';

/** Number of stored characters that one group's logs may take. Only a forged report comes close. */
const maxLogsLength = 8_000;

/** Keeps each free cluster's latest logs in the class record. Returns a function that stops doing so. */
export function followGroupClusters(room: RoomSignals): () => void {
  return followRoom(room, readClusters, recordClusters);
}

function readClusters({ code, groupWork }: ClassInfo, groups: readonly GroupInfo[]) {
  const { serial, activity } = groupWork?.assignment ?? {};
  if (serial === undefined || activity?.kind !== 'protocol') return null;
  const situation = getAssignedSituation(activity);
  // An outcome is kept for years, so it has no student's name or words.
  const isTyped = (value: string): boolean =>
    situation?.nodes.some(({ state }) => state?.kind === 'paxos' && state.accepted?.value === value) === true;
  const clusters = groups.flatMap(({ number: group, report }) => {
    const logs = readGroupLogs(report);
    const encoded = JSON.stringify(logs);
    if (logs === null || encoded.length > maxLogsLength) return [];
    const nameless = nameLogs({ ...logs, spares: [] }, situation, () => undefined);
    const isAtStart = situation !== undefined && report?.run?.paused === true && !hasResult(logs);
    const result = stripMarkup(describeLogs(nameless, isTyped));
    const notes = [
      logs.rules && describeRules(logs.rules),
      logs.lostDisks && describeLostDisks(logs.lostDisks),
    ];
    const outcome = [result, ...notes.flatMap((note) => note?.text ?? [])].join(' · ');
    return { group, outcome, logs: encoded, isAtStart };
  });
  if (clusters.length === 0) return null;
  const seats = groups.flatMap(({ number, members }) => members.map((node) => ({ node, group: number })));
  const { title } = describeActivity(activity);
  return { code, serial, title, situation, seats, clusters };
}

/** Returns whether a cluster has a leader, a committed entry or a chosen value. */
function hasResult(logs: GroupLogs | undefined): boolean {
  if (logs === undefined) return false;
  const hasDecided = logs.voters.some(({ state }) =>
    state?.kind === 'acceptor' ? state.chosen !== null : state?.kind === 'log' && state.commitIndex > 0,
  );
  return hasDecided || logs.leader !== null;
}

function recordClusters(reported: NonNullable<ReturnType<typeof readClusters>>): void {
  const { code, serial, title, situation, seats, clusters } = reported;
  updateRecord(code, serial, ({ activities }) => {
    const activity = findOrAppend(activities, 'serial', {
      serial,
      title,
      lab: null,
      seats: [],
      questions: [],
    });
    // Only the latest activity is compared.
    for (const other of activities) if (other !== activity) omitLogs(other);
    if (situation !== undefined) activity.situation = JSON.stringify(situation);
    const known = new Set(activity.seats.map(({ node, group }) => `${node} ${group}`));
    activity.seats.push(...seats.filter(({ node, group }) => !known.has(`${node} ${group}`)));
    activity.clusters ??= [];
    for (const { isAtStart, ...cluster } of clusters) {
      const recorded = findOrAppend(activity.clusters, 'group', { ...cluster, isDoubtful: false });
      // A group that has started over keeps its result until it tries again.
      if (!isAtStart || !hasResult(readRecordedLogs(recorded.logs))) Object.assign(recorded, cluster);
    }
    activity.clusters.sort((a, b) => a.group - b.group);
  });
}
