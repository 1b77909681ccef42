import { useState } from 'preact/hooks';
import { Button } from '../../../ui/Button.js';
import { Sentence } from '../../../ui/Sentence.js';
import { challengesText } from '../text.js';

/** Number of failed attempts at a challenge after which a hint is offered. */
const failuresToHint = 3;
const movesToHint = 8;

type Props = { readonly text: string; readonly failures: number; readonly moves: number };

/** A button that reveals a hint. It appears only after several failed attempts or many moves. */
export function ChallengeHint({ text, failures, moves }: Props) {
  const [isAsked, setAsked] = useState(false);
  if (failures < failuresToHint && moves < movesToHint) return null;
  return isAsked ? (
    <p class="muted">
      <Sentence text={text} />
    </p>
  ) : (
    <Button kind="quiet" onClick={() => setAsked(true)}>
      {challengesText.value.hint}
    </Button>
  );
}
