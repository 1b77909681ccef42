import { useEffect } from 'preact/hooks';
import { defaultTabCount } from '../../features/playground/playground-url.js';
import { topBarText } from '../../screens/frame/text.js';
import { CheckIcon } from '../../ui/icons.js';
import { formatEditorUrl, isOfflineFile } from '../../ui/platform/page-urls.js';
import { type CourseEntry, course, type UnitName, unitNames } from '../curriculum.js';
import { type CourseItem, isCompleted, listCompleted, reloadProgress } from '../progress.js';
import { formatLessonQuery } from '../routes.js';
import { unitsText } from '../text.js';
import { listExercises, listKeyTerms, suggestLesson } from './course-items.js';
import { contentsText } from './text.js';
import './contents.css';

type Props = {
  /** The URL of the standalone page, relative to this page. */
  readonly base: string;
};

const isLessonCompleted = ({ id }: CourseEntry): boolean => isCompleted(`lesson:${id}`);

/** Lists the units of the course with their lessons, challenges and quizzes, and marks the completed ones. */
export function TableOfContents({ base }: Props) {
  useEffect(() => {
    // The Back button can restore this page from the browser's cache, with outdated ticks.
    addEventListener('pageshow', reloadProgress);
    return () => removeEventListener('pageshow', reloadProgress);
  }, []);
  const text = contentsText.value;
  const playgroundUrl = `${base}?tabs=${defaultTabCount}`;
  const next = suggestLesson(listCompleted());
  return (
    <section class="contents" aria-label={text.title}>
      <header class="contents-header">
        <h2>{text.title}</h2>
        <p class="muted">{text.about}</p>
        <a class="button" href={playgroundUrl}>
          {text.openPlayground}
        </a>
        <a class="button" href={base + formatEditorUrl()}>
          {topBarText.value.writeProtocol}
        </a>
        {next !== undefined && (
          <a class="button main" href={base + formatLessonQuery(next.id)}>
            {text[course.some(isLessonCompleted) ? 'continue' : 'start'](next.lesson.text.value.title)}
          </a>
        )}
      </header>
      <nav class="buttons" aria-label={text.units}>
        {unitNames.map((unit) => (
          <a key={unit} class="button quiet" href={`#${unit}`}>
            {unitsText.value[unit].title}
          </a>
        ))}
      </nav>
      {unitNames.map((unit) => (
        <UnitSection key={unit} unit={unit} base={base} />
      ))}
      <section class="contents-unit">
        <div class="unit-heading">
          <h3>{text.more}</h3>
        </div>
        <div class="unit-lessons">
          <a class="panel contents-card" href={playgroundUrl}>
            <CardText {...text.playground} />
          </a>
          <a class="panel contents-card" href={base + formatEditorUrl()}>
            <CardText title={topBarText.value.writeProtocol} summary={text.editorSummary} />
          </a>
          {!isOfflineFile && (
            <a
              class="panel contents-card"
              href={`${base}../file/playground/index.html`}
              download="quorate-playground.html"
            >
              <CardText {...text.offline} />
            </a>
          )}
        </div>
      </section>
    </section>
  );
}

function UnitSection({ unit, base }: Props & { readonly unit: UnitName }) {
  const text = contentsText.value;
  const { title, summary } = unitsText.value[unit];
  const lessons = course.filter((entry) => entry.unit === unit);
  return (
    <section id={unit} class="contents-unit" aria-label={title}>
      <div class="unit-heading">
        <h3>{title}</h3>
        <p class="muted">{summary}</p>
        <p class="hint">{text.progress(lessons.filter(isLessonCompleted).length, lessons.length)}</p>
        <KeyTermIndex unit={unit} base={base} />
      </div>
      <ol class="unit-lessons">
        {lessons.map(({ id, lesson, number }) => (
          <li key={id}>
            <a class="panel contents-card" href={base + formatLessonQuery(id)}>
              <ProgressMark item={`lesson:${id}`} number={number} />
              <CardText title={lesson.text.value.title} summary={lesson.text.value.summary} />
            </a>
          </li>
        ))}
      </ol>
      <ul class="buttons unit-exercises">
        {listExercises(unit).map(({ item, query, kind, title }) => (
          <li key={item}>
            <a class="button quiet" href={base + query}>
              <ProgressMark item={item} />
              <span>
                <span class="muted">{text[kind]}</span> {title}
              </span>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** A folded list of a unit's key terms. Each links to the step that shows it. */
function KeyTermIndex({ unit, base }: Props & { readonly unit: UnitName }) {
  return (
    <details class="unit-terms">
      <summary>{contentsText.value.keyTerms}</summary>
      <ul>
        {listKeyTerms(unit).map(({ term, query }) => (
          <li key={term}>
            <a href={base + query}>{term}</a>
          </li>
        ))}
      </ul>
    </details>
  );
}

function CardText({ title, summary }: { readonly title: string; readonly summary: string }) {
  return (
    <span class="card-text">
      <strong>{title}</strong> <span class="muted">{summary}</span>
    </span>
  );
}

/** A circle with a tick if the item has been completed, and otherwise with its number, if it has one. */
function ProgressMark({ item, number }: { readonly item: CourseItem; readonly number?: number }) {
  if (!isCompleted(item)) return <span class="progress-mark">{number}</span>;
  return (
    <span class="progress-mark completed" role="img" aria-label={contentsText.value.completed}>
      <CheckIcon />
    </span>
  );
}
