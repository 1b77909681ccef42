import { getChoiceLetter } from '../../../activities/lesson/step-text.js';
import type { GroupActivity } from '../../../api/types.js';
import { Button } from '../../../ui/Button.js';
import { Tabs } from '../../../ui/Tabs.js';
import { ActionButton } from '../../../workbench/actions/action.js';
import { useStores } from '../../../workbench/stores/index.js';
import { getAssignment, getGroups, getRoomInfo } from '../../../workbench/stores/room.js';
import { groupText } from '../../../workbench/stores/text.js';
import { listRecords } from '../../record/record.js';
import { saveRecord } from '../../record/save-record.js';
import { recordText } from '../../record/text.js';
import { showOverview } from '../actions.js';
import { describeActivity } from '../activity.js';
import { ClassPage } from '../ClassPage.js';
import { isPublicScreen, showGroupPage } from '../group-page.js';
import { findTabName } from '../members.js';
import { groupResultsText, groupsText } from '../text.js';
import { collectResults, type GroupResult, isQuestionClosed, type QuestionResults } from './results.js';
import './group-results.css';

/** Compares the groups' predictions and outcomes for one question. `shown` is its position, from 1. */
export function ResultsPage({
  activity,
  shown,
  isRevealed,
}: {
  readonly activity: GroupActivity;
  readonly shown: number;
  /** True if the teacher has revealed the answer. */
  readonly isRevealed: boolean;
}) {
  const stores = useStores();
  const { room, navigation } = stores;
  const text = groupResultsText.value;
  const isPublic = isPublicScreen(stores);
  const questions = collectResults(
    activity,
    getGroups(room),
    isPublic ? undefined : (id) => findTabName(room, id),
  );
  const results = questions[shown - 1];
  const isHidden = results !== undefined && !isRevealed && !isQuestionClosed(results);
  const caption = [
    describeActivity(activity).title,
    results?.label,
    !isPublic && results?.wordedFor && text.wordedFor(results.wordedFor),
  ];
  return (
    <ClassPage
      caption={caption.filter(Boolean).join(' · ')}
      title={results?.question ?? text.noQuestion}
      controls={
        <>
          <ActionButton action={showOverview} />
          <ActionButton action={saveRecord} />
          {isHidden && (
            <Button onClick={() => showGroupPage(stores, { name: 'answer', number: shown })}>
              {text.reveal}
            </Button>
          )}
        </>
      }
    >
      {questions.length > 1 && !navigation.isProjector && (
        <div class="question-tabs">
          <Tabs
            label={groupsText.value.compare}
            of={questions.map(({ label }, i) => [String(i + 1), label])}
            shown={String(shown)}
            show={(number) => showGroupPage(stores, { name: 'results', number: Number(number) })}
          />
        </div>
      )}
      {results !== undefined && <Comparison results={results} isHidden={isHidden} />}
    </ClassPage>
  );
}

function Comparison({
  results: { round, choices, groups },
  isHidden,
}: {
  readonly results: QuestionResults;
  readonly isHidden: boolean;
}) {
  const text = groupResultsText.value;
  const isPublic = isPublicScreen(useStores());
  const totals = choices.map((_, i) => groups.reduce((sum, { counts }) => sum + (counts[i] ?? 0), 0));
  const answerCount = Math.max(
    1,
    totals.reduce((sum, count) => sum + count, 0),
  );
  const correct = isHidden ? null : choices.findIndex(({ isCorrect }) => isCorrect);
  return (
    <>
      <ul class="class-predictions" aria-label={text.predictions}>
        {choices.map(({ label }, i) => (
          <li
            key={i}
            class={i === correct ? 'class-prediction is-correct' : 'class-prediction'}
            style={{ '--share': `${(100 * (totals[i] ?? 0)) / answerCount}%` }}
          >
            <strong>{getChoiceLetter(i)}</strong>{' '}
            <span>
              {label} {i === correct && <strong>✓ {text.correct}</strong>}
            </span>{' '}
            <strong>{totals[i]}</strong>
          </li>
        ))}
      </ul>
      {!(isPublic && isHidden) && <Mistakes groups={groups} limit={isPublic ? maxShownRules : undefined} />}
      {isPublic ? (
        !isHidden && <OutcomeCounts groups={groups} />
      ) : (
        <ul class="group-results" aria-label={text.byGroup}>
          {groups.map((group) => (
            <GroupCard key={group.number} round={round} group={group} correct={correct} />
          ))}
        </ul>
      )}
    </>
  );
}

/** Number of rules that fit on the projector.  */
const maxShownRules = 3;

/** Shows the rules that most students broke in a round by hand. */
function Mistakes({
  groups,
  limit,
}: Pick<QuestionResults, 'groups'> & { readonly limit: number | undefined }) {
  const totals = new Map<string, number>();
  for (const { rule, count } of groups.flatMap(({ mistakes }) => mistakes ?? []))
    totals.set(rule, (totals.get(rule) ?? 0) + count);
  if (totals.size === 0) return null;
  const commonest = [...totals].sort(([, a], [, b]) => b - a).slice(0, limit);
  return (
    <ul class="class-mistakes">
      {commonest.map(([rule, count]) => (
        <li key={rule}>
          <strong>{groupResultsText.value.brokenBy(count)}</strong> {rule}
        </li>
      ))}
    </ul>
  );
}

/** Shows how many groups had each outcome. */
function OutcomeCounts({ groups }: Pick<QuestionResults, 'groups'>) {
  const summaries = groups.flatMap(({ outcome }) => outcome?.summary ?? []).sort();
  return (
    <ul class="group-results">
      {[...new Set(summaries)].map((summary) => (
        <li key={summary} class="panel">
          <h2>{groupsText.value.groupCount(summaries.filter((each) => each === summary).length)}</h2>
          <p>{summary}</p>
        </li>
      ))}
    </ul>
  );
}

type CardProps = { readonly round: number; readonly group: GroupResult; readonly correct: number | null };

/** Shows a group's predictions, and its runs from the class record. `correct` is null while the answer is hidden. */
function GroupCard({ round, group: { number, counts, outcome }, correct }: CardProps) {
  const stores = useStores();
  const text = groupResultsText.value;
  const recorded = listRecords(getRoomInfo(stores.room)?.code)
    .flatMap(({ activities }) => activities)
    .find(({ serial }) => serial === getAssignment(stores.room)?.serial)
    ?.questions.find((question) => question.round === round);
  // An outcome would disclose a hidden answer.
  const runs = recorded?.runs.filter(({ group }) => correct !== null && group === number) ?? [];
  const summary = outcome && (correct === null ? text.hasOutcome : outcome.summary);
  const predictions = counts.flatMap((count, choice) => Array.from({ length: count }, () => choice));
  return (
    <li class="panel">
      <h2>{groupText.value.name(number)}</h2>
      <p class="member-predictions">
        {predictions.length === 0 && '–'}
        {predictions.map((choice, i) => (
          <span key={i} class={choice === correct ? 'member-prediction is-correct' : 'member-prediction'}>
            {getChoiceLetter(choice)}
          </span>
        ))}
      </p>
      {runs.length === 0 && <p class="muted">{summary ?? text.noOutcome}</p>}
      {runs.map(({ outcome: ending, picture, isDoubtful }, i) => (
        <div key={i} class="group-run">
          <p>
            {ending === null
              ? `– ${recordText.value.unfinished}`
              : `${ending.isSolved ? '✓' : '✗'} ${ending.summary}`}
          </p>
          {isDoubtful && <p class="muted">{text.doubtful}</p>}
          {picture !== null && (
            <Button onClick={() => showGroupPage(stores, { name: 'picture', number: round, picture })}>
              {text.showPicture}
            </Button>
          )}
        </div>
      ))}
    </li>
  );
}
