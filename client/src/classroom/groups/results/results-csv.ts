import { signal } from '@preact/signals';
import type { GroupActivity, GroupInfo } from '../../../api/types.js';
import type { Action } from '../../../workbench/actions/action.js';
import type { Stores } from '../../../workbench/stores/index.js';
import { getAssignment, getGroups, getRoomInfo } from '../../../workbench/stores/room.js';
import { formatLocalDate, quoteCsvText, saveCsv } from '../../polls/poll-results.js';
import { describeActivity } from '../activity.js';
import { collectResults, loadQuestions } from './results.js';
import { groupResultsText } from './text.js';

/** Returns the lines of a CSV file with one row for each group and choice. It contains no student's name. */
export function formatGroupResults(
  activity: GroupActivity,
  groups: readonly GroupInfo[],
  date: Date,
): readonly string[] {
  const { title } = describeActivity(activity);
  const rows = collectResults(activity, groups).flatMap((results) =>
    results.groups.flatMap(({ number, counts, outcome }) =>
      results.choices.map(({ label, isCorrect }, i) => [
        formatLocalDate(date),
        ...[title, results.label, results.question].map(quoteCsvText),
        number,
        quoteCsvText(label),
        isCorrect,
        counts[i],
        quoteCsvText(outcome?.summary ?? ''),
      ]),
    ),
  );
  return [
    'date,activity,round,question,group,choice,correct,answers,outcome',
    ...rows.map((row) => row.join(',')),
  ];
}

/** The contents of the file that this page saved last. */
const savedCsv = signal('');

export function saveResults(activity: GroupActivity): Action {
  return {
    label: () => groupResultsText.value.save,
    isAvailable: () => activity.kind !== 'protocol',
    perform: async ({ room }) => {
      const groups = getGroups(room);
      await loadQuestions(activity);
      const lines = formatGroupResults(activity, groups, new Date());
      saveCsv(`quorate-groups-${formatLocalDate(new Date())}-${getRoomInfo(room)?.code}.csv`, lines);
      savedCsv.value = lines.join();
    },
  };
}

/** Returns the action that saves the groups' results, if they have changed since they were saved. */
export function listUnsavedResults({ room }: Stores): readonly Action[] {
  const [activity, groups] = [getAssignment(room)?.activity, getGroups(room)];
  if (
    activity === undefined ||
    activity.kind === 'protocol' ||
    !groups.some(({ report }) => report?.answers.length)
  )
    return [];
  return formatGroupResults(activity, groups, new Date()).join() === savedCsv.value
    ? []
    : [saveResults(activity)];
}
