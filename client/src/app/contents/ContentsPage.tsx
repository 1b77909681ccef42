import { formatRoute, isOfflineFile } from '../../ui/platform/routes.js';
import { SiteHeader } from '../../workbench/frame/SiteHeader.js';
import { contentsText } from './text.js';
import './contents.css';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { CourseEntry } from '../../activities/lesson/lesson.js';
import {
  type CourseItem,
  isCompleted,
  listBookmarks,
  listCompleted,
  resetProgress,
} from '../../activities/progress.js';
import { setCurriculum } from '../../classroom/curriculum.js';
import { currentPlan } from '../../classroom/plans/plan.js';
import { Rehearsal } from '../../classroom/plans/Rehearsal.js';
import { plansText } from '../../classroom/plans/text.js';
import { course, curriculum, type UnitName, unitNames } from '../../course/curriculum.js';
import { unitsText } from '../../course/text.js';
import { Button } from '../../ui/Button.js';
import { CheckIcon } from '../../ui/icons.js';
import { Menu } from '../../ui/Menu.js';
import { scrollIntoView } from '../../ui/platform/scroll-into-view.js';
import { topBarText } from '../../workbench/frame/text.js';
import {
  type CourseCard,
  findResumePosition,
  getComparison,
  listKeyTerms,
  listUnitReview,
  suggestLesson,
} from './course-items.js';

type ContentsPageProps = {
  /** Set if the URL names an unknown lesson or lab. */
  readonly unknownId: string | null;
  /** Whether the URL names a challenge or the homework checker of version 1. */
  readonly isChallengeLink: boolean;
};

/** The course's table of contents page. */
export function ContentsPage({ unknownId, isChallengeLink }: ContentsPageProps) {
  const text = contentsText.value;
  return (
    <>
      <SiteHeader isCourse />
      <main class="home contents-page">
        {(unknownId !== null || isChallengeLink) && (
          <p class="panel contents-notice" role="alert">
            {unknownId === null ? text.challengesRemoved : text.notFound(unknownId)}
          </p>
        )}
        <TableOfContents />
      </main>
    </>
  );
}

// This page loads no features, and the class plan needs the course.
setCurriculum(curriculum);

const isLessonCompleted = ({ id }: CourseEntry): boolean => isCompleted(`lesson:${id}`);

/** Lists the units of the course with their lessons, summaries, labs and quizzes, and marks the completed ones. */
function TableOfContents() {
  const text = contentsText.value;
  // The plan is for teachers, so it comes last unless one is open already.
  const [hadPlan] = useState(currentPlan.peek() !== null);
  return (
    <section class="contents" aria-label={text.title}>
      <header class="contents-header">
        <div>
          <h1>{text.title}</h1>
          <p class="muted">
            {text.intro} {text.about}
          </p>
        </div>
        <a class="button" href={formatRoute('editor', {})}>
          {topBarText.value.writeProtocol}
        </a>
        <SuggestedLessonLink />
      </header>
      <div class="contents-tools">
        <nav class="buttons" aria-label={text.units}>
          {unitNames.map((unit) => (
            <a key={unit} class="button quiet" href={`#${unit}`}>
              {unitsText.value[unit].title}
            </a>
          ))}
        </nav>
        <div class="buttons">
          <ResetProgress />
        </div>
      </div>
      {hadPlan && <ClassPlan />}
      {unitNames.map((unit) => (
        <UnitSection key={unit} unit={unit} />
      ))}
      <section id="comparison" class="contents-unit" aria-label={text.conclusion}>
        <div class="unit-heading">
          <h2>{text.conclusion}</h2>
        </div>
        <ol class="unit-lessons">
          <ItemCard {...getComparison()} />
        </ol>
      </section>
      {!isOfflineFile && (
        <section class="contents-unit">
          <div class="unit-heading">
            <h2>{text.more}</h2>
          </div>
          <div class="unit-lessons">
            <a
              class="panel contents-card"
              href={`${formatRoute('contents', {})}../file/playground/index.html`}
              download="quorate-playground.html"
            >
              <CardText {...text.offline} />
            </a>
          </div>
        </section>
      )}
      {!hadPlan && <ClassPlan />}
    </section>
  );
}

function SuggestedLessonLink() {
  const text = contentsText.value;
  const entry = suggestLesson(listCompleted(), listBookmarks());
  if (entry === undefined) return null;
  const { title } = entry.lesson.text.value;
  const position = findResumePosition(entry, listBookmarks());
  return (
    <a class="button main" href={formatRoute('lesson', { lesson: entry.id, ...position })}>
      {position === undefined
        ? text[course.some(isLessonCompleted) ? 'continue' : 'start'](title)
        : text.resume(title, position.step)}
    </a>
  );
}

function ClassPlan() {
  const [isShown, setIsShown] = useState(currentPlan.peek() !== null);
  return (
    <>
      <div class="buttons">
        <button
          type="button"
          class="button quiet"
          aria-expanded={isShown}
          onClick={() => setIsShown(!isShown)}
        >
          {plansText.value.show}
        </button>
      </div>
      {isShown && (
        <div ref={scrollIntoView}>
          <Rehearsal />
        </div>
      )}
    </>
  );
}

function ItemCard({ item, url, title, summary }: CourseCard) {
  return (
    <li>
      <a class="panel contents-card" href={url}>
        <ProgressMark item={item} />
        <CardText title={title} summary={summary} />
      </a>
    </li>
  );
}

function UnitSection({ unit }: { readonly unit: UnitName }) {
  const text = contentsText.value;
  const { title, summary } = unitsText.value[unit];
  const lessons = course.filter((entry) => entry.unit.id === unit);
  return (
    <section id={unit} class="contents-unit" aria-label={title}>
      <div class="unit-heading">
        <h2>{title}</h2>
        <p class="muted">{summary}</p>
        <p class="hint">{text.progress(lessons.filter(isLessonCompleted).length, lessons.length)}</p>
        <KeyTermIndex unit={unit} />
      </div>
      <ol class="unit-lessons">
        {lessons.map((entry) => (
          <LessonCard key={entry.id} entry={entry} />
        ))}
        {listUnitReview(unit).map((card) => (
          <ItemCard key={card.item} {...card} />
        ))}
      </ol>
    </section>
  );
}

/** A lesson's card. If the learner left the lesson partway, it resumes there and has a second link that starts over. */
function LessonCard({ entry }: { readonly entry: CourseEntry }) {
  const text = contentsText.value;
  const { id, lesson, number } = entry;
  const { title, summary } = lesson.text.value;
  const position = findResumePosition(entry, listBookmarks());
  return (
    <li class="lesson-card">
      <a class="panel contents-card" href={formatRoute('lesson', { lesson: id, ...position })}>
        <ProgressMark item={`lesson:${id}`} number={number} />
        <CardText title={title} summary={summary}>
          {position !== undefined && (
            <span class="card-resume">{text.resumeAt(position.step, Object.keys(lesson.steps).length)}</span>
          )}
        </CardText>
      </a>
      {position !== undefined && (
        <a
          class="card-start-over"
          href={formatRoute('lesson', { lesson: id })}
          aria-label={`${text.startOver}: ${title}`}
        >
          {text.startOver}
        </a>
      )}
    </li>
  );
}

/** A folded list of a unit's key terms. Each links to the step that shows it. */
function KeyTermIndex({ unit }: { readonly unit: UnitName }) {
  return (
    <details class="unit-terms">
      <summary>{contentsText.value.keyTerms}</summary>
      <ul>
        {listKeyTerms(unit).map(({ term, url }) => (
          <li key={term}>
            <a href={url}>{term}</a>
          </li>
        ))}
      </ul>
    </details>
  );
}

function CardText(props: {
  readonly title: string;
  readonly summary: string;
  readonly children?: ComponentChildren;
}) {
  return (
    <span class="card-text">
      <strong>{props.title}</strong> <span class="muted">{props.summary}</span> {props.children}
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

/** Lets the next learner at a shared computer delete the previous one's progress. It asks first. */
function ResetProgress() {
  const text = contentsText.value.reset;
  const [wasReset, setWasReset] = useState(false);
  const confirmation = useRef<HTMLParagraphElement>(null);
  // The confirmation replaces the focused button.
  useLayoutEffect(() => confirmation.current?.focus(), [wasReset]);
  const reset = (): void => {
    resetProgress();
    setWasReset(true);
  };
  if (listCompleted().length > 0 || listBookmarks().length > 0)
    return (
      <Menu title={text.title}>
        <p>{text.warning}</p>
        <Button kind="fault" onClick={reset}>
          {text.confirm}
        </Button>
      </Menu>
    );
  if (!wasReset) return null;
  return (
    <p ref={confirmation} class="muted" role="status" tabindex={-1}>
      {text.done}
    </p>
  );
}
