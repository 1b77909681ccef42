import { describeFormat, type Formats, type Statement } from '@quorate/grader/assignments';
import { Fragment } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from '../../ui/Button.js';
import { isOfflineFile } from '../../ui/platform/routes.js';
import { TextWithCode } from '../../ui/TextWithCode.js';
import { definitionMembers, describeMembers, nodeMembers } from '../code/api-reference.js';
import { countShownHints, showNextHint } from '../progress.js';
import { editorText } from '../text.js';
import type { Workspace } from '../workspace.js';
import { CopyLink } from './CopyLink.js';
import '../replay/replay.css';
import './panes.css';

type Props = { readonly workspace: Workspace };

export function ProblemStatementPane({ workspace }: Props) {
  const { summary, statement, formats, stages } = workspace.assignment.value;
  const stage = workspace.stage.value;
  const isDraft = workspace.origin.value === 'draft';
  return (
    <div class="panel editor-prose">
      {workspace.course !== null && <CourseOrigin workspace={workspace} />}
      <strong>
        <TextWithCode text={summary} />
      </strong>
      <p class="muted">{editorText.value.programmingLanguage}</p>
      {stages !== undefined && isDraft && (
        <p>
          <strong>{editorText.value.stage(stages.indexOf(stage) + 1, stage.title)}.</strong>{' '}
          <TextWithCode text={stage.goal} />
        </p>
      )}
      <Prose parts={statement} />
      {stages?.map(
        (each, i) =>
          each.statement && (
            <details key={each.id} class="stage-statement" open={!isDraft || i <= stages.indexOf(stage)}>
              <summary>{editorText.value.stage(i + 1, each.title)}</summary>
              <Prose parts={each.statement} />
            </details>
          ),
      )}
      <FormatList formats={formats} />
      <Hints workspace={workspace} />
    </div>
  );
}

/** Says that the assignment is not Quorate's own, whatever its title claims, and offers its link. */
function CourseOrigin({ workspace }: Props) {
  const text = editorText.value.course;
  return (
    <div class="run-summary">
      <p class="muted">{text.origin}</p>
      {!isOfflineFile && (
        <CopyLink
          label={text.link}
          note={text.linkHasFile}
          formatLink={() => new URL(workspace.formatUrl(), location.href).href}
        />
      )}
    </div>
  );
}

function Prose({ parts }: { readonly parts: Statement }) {
  return (
    <>
      {parts.map((part, i) =>
        typeof part === 'string' ? (
          <p key={i}>
            <TextWithCode text={part} />
          </p>
        ) : (
          <Fragment key={i}>
            <h2>
              <TextWithCode text={part.title} />
            </h2>
            <ul class="statement-list">
              {part.items.map((item, j) => (
                <li key={j}>
                  <TextWithCode text={item} />
                </li>
              ))}
            </ul>
          </Fragment>
        ),
      )}
    </>
  );
}

function FormatList({ formats }: { readonly formats: Formats }) {
  const titles = editorText.value.formats;
  const groups = [
    ...(['requests', 'messages', 'outputs'] as const).map((kind) => ({
      title: titles[kind],
      lines: formats[kind].map(describeFormat),
    })),
    { title: titles.timers, lines: formats.timers?.map((name) => `'${name}'`) ?? [] },
  ];
  return (
    <>
      {groups
        .filter(({ lines }) => lines.length > 0)
        .map(({ title, lines }) => (
          <Fragment key={title}>
            <h2>{title}</h2>
            <ul class="assignment-formats mono">
              {lines.map((line) => (
                <li key={line}>{line}</li>
              ))}
            </ul>
          </Fragment>
        ))}
    </>
  );
}

/** Reveals the hints one at a time, and then offers the reference solution. */
function Hints({ workspace }: Props) {
  const text = editorText.value;
  const { id, hints } = workspace.assignment.value;
  const [count, setCount] = useState(() => countShownHints(id));
  const reveal = (): void => setCount(showNextHint(id, count));
  if (hints.length === 0) return null;
  return (
    <>
      <h2>{text.hints}</h2>
      <ol class="assignment-hints" aria-live="polite">
        {hints.slice(0, count).map((hint) => (
          <li key={hint}>
            <TextWithCode text={hint} />
          </li>
        ))}
      </ol>
      <div>
        {count < hints.length ? (
          <Button onClick={reveal}>{text.showHint(count + 1, hints.length)}</Button>
        ) : (
          workspace.solution !== null && (
            <a class="button quiet" href={workspace.formatUrl({ view: 'reference' })}>
              {text.showReference}
            </a>
          )
        )}
      </div>
    </>
  );
}

export function ApiPane() {
  const text = editorText.value;
  const groups = [
    {
      title: text.definitionTitle,
      prefix: '',
      members: describeMembers(definitionMembers, text.definitionApi),
    },
    { title: text.nodeTitle, prefix: 'node.', members: describeMembers(nodeMembers, text.nodeApi) },
  ];
  return (
    <div class="panel editor-prose">
      <Prose parts={text.apiIntro} />
      {groups.map(({ title, prefix, members }) => (
        <Fragment key={title}>
          <h2>{title}</h2>
          <dl>
            {members.map(({ name, parameters, description }) => (
              <div key={name} class="api-member">
                <dt class="mono">
                  {prefix}
                  <strong>{name}</strong>
                  {parameters}
                </dt>
                <dd class="muted">
                  <TextWithCode text={description} />
                </dd>
              </div>
            ))}
          </dl>
        </Fragment>
      ))}
      <h2>{text.keysTitle}</h2>
      <Prose parts={text.keys} />
    </div>
  );
}
