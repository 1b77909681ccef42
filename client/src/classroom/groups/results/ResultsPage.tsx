import type { GroupActivity } from '../../../api/types.js';
import { Button } from '../../../ui/Button.js';
import { Tabs } from '../../../ui/Tabs.js';
import { ActionButton } from '../../../workbench/actions/action.js';
import { useStores } from '../../../workbench/stores/index.js';
import { getGroups } from '../../../workbench/stores/room.js';
import { groupText } from '../../../workbench/stores/text.js';
import { showOverview } from '../actions.js';
import { describeActivity } from '../activity.js';
import { ClassPage } from '../ClassPage.js';
import { showGroupPage } from '../group-page.js';
import { findTabName } from '../names.js';
import { groupsText } from '../text.js';
import { collectResults, type GroupResult, isQuestionClosed, type QuestionResults } from './results.js';
import { saveResults } from './results-csv.js';
import { groupResultsText } from './text.js';
import './group-results.css';

/** Maximum number of groups whose outcomes fit on the projector in words. */
const maxDetailedGroups = 8;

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
  const questions = collectResults(activity, getGroups(room), (id) => findTabName(room, id));
  const results = questions[shown - 1];
  const isHidden = results !== undefined && !isRevealed && !isQuestionClosed(results);
  const caption = [
    describeActivity(activity).title,
    results?.label,
    results?.wordedFor && text.wordedFor(results.wordedFor),
  ];
  return (
    <ClassPage
      caption={caption.filter(Boolean).join(' · ')}
      title={results?.question ?? text.noQuestion}
      controls={
        <>
          <ActionButton action={showOverview} />
          <ActionButton action={saveResults(activity)} />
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

function getLetter(choice: number): string {
  return String.fromCharCode('A'.charCodeAt(0) + choice);
}

function Comparison({
  results: { choices, groups },
  isHidden,
}: {
  readonly results: QuestionResults;
  readonly isHidden: boolean;
}) {
  const text = groupResultsText.value;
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
            <strong>{getLetter(i)}</strong>{' '}
            <span>
              {label} {i === correct && <strong>✓ {text.correct}</strong>}
            </span>{' '}
            <strong>{totals[i]}</strong>
          </li>
        ))}
      </ul>
      <ul
        class={`group-results ${groups.length > maxDetailedGroups ? 'is-crowded' : ''}`}
        aria-label={text.byGroup}
      >
        {groups.map((group) => (
          <GroupCard key={group.number} group={group} correct={correct} />
        ))}
      </ul>
    </>
  );
}

function GroupCard({ group, correct }: { readonly group: GroupResult; readonly correct: number | null }) {
  const text = groupResultsText.value;
  const { number, counts, outcome } = group;
  // An outcome's summary would disclose a hidden answer.
  const summary = outcome && (correct === null ? text.hasOutcome : outcome.summary);
  const predictions = counts.flatMap((count, choice) => Array.from({ length: count }, () => choice));
  return (
    <li class="panel">
      <h2>
        {groupText.value.name(number)}{' '}
        {outcome !== null && <span aria-hidden="true">{outcome.isSolved ? '✓' : '✗'}</span>}
      </h2>
      <p class="member-predictions">
        {predictions.length === 0 && '–'}
        {predictions.map((choice, i) => (
          <span key={i} class={choice === correct ? 'member-prediction is-correct' : 'member-prediction'}>
            {getLetter(choice)}
          </span>
        ))}
      </p>
      <p class={outcome === null ? 'group-outcome muted' : 'group-outcome'}>{summary ?? text.noOutcome}</p>
    </li>
  );
}
