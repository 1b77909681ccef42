import { hasAnswer, type Situation } from '@quorate/runtime/situation';
import { readSituation } from '@quorate/runtime/situation-text';
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Button } from '../../ui/Button.js';
import { CopyField, copyText } from '../../ui/CopyField.js';
import { useIsLarge } from '../../ui/hooks/media-queries.js';
import { commonText } from '../../ui/text/common.text.js';
import { actionText } from '../actions/action.text.js';
import { hasChangeableRules } from '../rules/actions.js';
import { SituationRulesForm } from '../rules/SituationRulesForm.js';
import { rulesText } from '../rules/text.js';
import { formatSituationLink } from '../setup/situation-link.js';
import { useStores } from '../stores/index.js';
import { isAnswerWithheld } from './actions.js';
import { drafts } from './drafts.js';
import { isPreset, listPresets, Presets } from './Presets.js';
import { Preview } from './Preview.js';
import { situationText } from './situation.text.js';
import { TextField } from './TextField.js';
import './editor.css';

export type SituationEditorProps = {
  /** The text to edit. The default is the first preset. What the user has typed over it earlier takes precedence. */
  readonly initialText?: string | undefined;
  /** The label of the main button. */
  readonly startLabel: string;
  /** True if starting would erase a group's work, so that the button must be confirmed. */
  readonly erases?: boolean;
  /** Called with a text that has no problem. If it rejects, the page shows the error. */
  readonly onStart: (situation: Situation, text: string) => unknown;
  /** Returns further buttons, for a text that has no problem. */
  readonly renderButtons?: (situation: Situation) => ComponentChildren;
};

/** The implementation of `SituationEditor`. */
export function EditorForm({ initialText = '', renderButtons, ...start }: SituationEditorProps) {
  const stores = useStores();
  const words = situationText.value;
  const [text, setText] = useState(drafts.get(initialText) ?? (initialText || listPresets()[0]?.text) ?? '');
  const [ownText, setOwnText] = useState(isPreset(text) ? '' : text);
  const [wantsAnswer, setWantsAnswer] = useState(false);
  const [showsRules, setShowsRules] = useState(false);
  const { situation, problems } = useMemo(() => readSituation(text), [text]);
  const isEmpty = text.trim() === '';
  const lastGood = useRef(situation);
  lastGood.current = isEmpty ? null : (situation ?? lastGood.current);
  const shown = lastGood.current;
  const offersAnswer = shown !== null && hasAnswer(shown) && !isAnswerWithheld(stores);
  const disabledReason = situation !== null ? null : words.editor[isEmpty ? 'empty' : 'fixFirst'];
  const field = useRef<HTMLTextAreaElement>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  const preview = useRef<HTMLDivElement>(null);
  // On a phone, the answer is far below the text.
  useEffect(() => {
    if (wantsAnswer) preview.current?.scrollIntoView({ block: 'nearest' });
  }, [wantsAnswer]);
  const type = (typed: string): void => {
    setText(typed);
    setOwnText(isPreset(typed) ? '' : typed);
    drafts.set(initialText, typed);
  };
  const choose = (chosen: string): void => {
    setText(chosen);
    setWantsAnswer(false);
    if (chosen === '') field.current?.focus();
  };
  const leaveRules = (edited: string): void => {
    if (edited !== text) type(edited);
    setShowsRules(false);
    // The button that has the focus is about to be removed.
    requestAnimationFrame(() => heading.current?.focus());
  };
  if (showsRules && situation !== null)
    return <SituationRulesForm text={text} situation={situation} onDone={leaveRules} />;
  return (
    <div class="situation-editor" data-wide>
      <h2 ref={heading} tabIndex={-1}>
        {words.editor.title}
      </h2>
      <div class="situation-text">
        <Presets text={text} ownText={ownText} onChoose={choose} />
        <TextField field={field} text={text} problems={isEmpty ? [] : problems} onInput={type} />
        <Help />
      </div>
      <div ref={preview} class="situation-preview" data-stale={situation === null && shown !== null}>
        {situation === null && <p role="status">{words.editor[shown === null ? 'noPicture' : 'stale']}</p>}
        {shown !== null && <Preview situation={shown} showsAnswer={wantsAnswer && offersAnswer} />}
      </div>
      <footer class="buttons">
        <StartButton {...{ ...start, situation, text, disabledReason }} />
        {situation !== null && renderButtons?.(situation)}
        {/* A local file's address would reveal its path, and open nowhere else. */}
        {location.protocol !== 'file:' && <CopyLink text={text} disabledReason={disabledReason} />}
        {hasChangeableRules(shown?.protocol ?? null) && (
          <Button disabledReason={disabledReason} onClick={() => setShowsRules(true)}>
            {rulesText.value.open}
          </Button>
        )}
        {offersAnswer && (
          <Button onClick={() => setWantsAnswer(!wantsAnswer)}>
            {wantsAnswer ? words.hideAnswer : words.showAnswer}
          </Button>
        )}
      </footer>
    </div>
  );
}

function Help() {
  const { title, forms } = situationText.value.help;
  return (
    <details class="situation-help" open={useIsLarge()}>
      <summary>{title}</summary>
      <dl>
        {forms.map(({ example, meaning }) => (
          <div key={example}>
            <dt class="mono">{example}</dt>
            <dd class="muted">{meaning}</dd>
          </div>
        ))}
      </dl>
    </details>
  );
}

type ButtonProps = { readonly text: string; readonly disabledReason: string | null };
type StartProps = ButtonProps &
  Pick<SituationEditorProps, 'startLabel' | 'erases' | 'onStart'> & { readonly situation: Situation | null };

function StartButton({ situation, text, disabledReason, startLabel, erases, onStart }: StartProps) {
  const { commands } = useStores();
  const [state, setState] = useState<'idle' | 'asking' | 'starting'>('idle');
  const press = (): void => {
    if (situation === null) return;
    if (erases === true && state === 'idle') return setState('asking');
    setState('starting');
    commands.act(async () => {
      try {
        await onStart(situation, text);
      } finally {
        setState('idle');
      }
    });
  };
  return (
    <>
      {state === 'asking' && <p role="alert">{actionText.value.erases}</p>}
      <Button
        kind="main"
        disabledReason={state === 'starting' ? commonText.value.working : disabledReason}
        onClick={press}
      >
        {state === 'asking' ? situationText.value.editor.eraseAndStart : startLabel}
      </Button>
    </>
  );
}

function CopyLink({ text, disabledReason }: ButtonProps) {
  const { commands } = useStores();
  const words = situationText.value.editor;
  const [attempt, setAttempt] = useState<{ readonly text: string; readonly isCopied: boolean }>();
  const isCopied = attempt?.text === text ? attempt.isCopied : null;
  const copy = async () => setAttempt({ text, isCopied: await copyText(formatSituationLink(text)) });
  return (
    <>
      <Button disabledReason={disabledReason} onClick={() => commands.act(copy)}>
        <span class="steady-label" data-other={isCopied ? words.copyLink : ''} aria-live="polite">
          {isCopied ? commonText.value.copied : words.copyLink}
        </span>
      </Button>
      {isCopied === false && (
        <div class="situation-link">
          <CopyField label={words.link} text={formatSituationLink(text)} hasFailed />
        </div>
      )}
    </>
  );
}
