import { getPredictionKey, initialProgress } from '../../src/activities/lab/progress.js';
import type { GroupInfo, GroupReport } from '../../src/api/types.js';
import { crashRaft } from '../../src/course/raft/crash-raft/lab.js';

/**
 * Returns groups at various rounds of Crash Raft, of which every seventh is calling the teacher. They take
 * four `students` each and then start over, so that a small room can display many groups.
 */
export function createExampleGroups(
  count: number,
  students: readonly string[],
  nowMs: number,
): readonly GroupInfo[] {
  const tables = Array.from({ length: count }, (_, i) =>
    students.slice((4 * i) % students.length).slice(0, 4),
  );
  const required = crashRaft.rounds.filter(({ isOptional }) => !isOptional);
  return tables.map((members, i) => ({
    number: i + 1,
    members,
    own: false,
    shown: false,
    isReporting: true,
    updatedAtMs: nowMs,
    roundStartedAtMs: nowMs - ((i % 4) + 1) * 70_000,
    report: createReport(members, ((i + 3) % required.length) + 1, i % 7 === 1),
  }));
}

function createReport(members: readonly string[], round: number, isStuck: boolean): GroupReport {
  const solved = crashRaft.rounds.slice(0, round - 1);
  const verdicts = solved.map((each) => Object.keys(each.verdicts)[0] ?? null);
  return {
    members: members.map((id, i) => ({ id, availability: isStuck && i % 2 === 1 ? 'closed' : 'up' })),
    spares: [],
    run: {
      ...{
        id: 'example',
        protocol: 'raft',
        voters: members,
        quorum: 3,
        leader: null,
        epoch: round,
        speed: 1,
        paused: false,
      },
      ...{ isElecting: false, hasFaults: false, isAgreementViolated: false, hasEquivocation: false },
      byzantineNodes: [],
      decided: [],
    },
    lab: { ...initialProgress, round, phase: 'play', verdicts },
    lesson: null,
    picture: null,
    answers: solved.map(({ text }, i) => {
      const choices = Object.keys(text().choices);
      return {
        question: getPredictionKey(i + 1),
        respondents: members,
        choices: members.map((_, j) => choices[(round + j) % choices.length] ?? ''),
      };
    }),
    durationsMs: {
      noQuorum: null,
      noLeader: null,
      pendingRequest: null,
      noRun: null,
      call: isStuck ? 130_000 : null,
    },
  };
}
