import { ActionButton } from '../../workbench/actions/action.js';
import { chooseLesson } from '../lesson/actions.js';
import { classroomText } from '../lesson/text.js';
import '../lobby/start-card.css';

/** The lobby's card that opens the list of lessons. */
export function TeachCard() {
  const text = classroomText.value;
  return (
    <section class="panel start-card" aria-label={text.cardTitle}>
      <h2>{text.cardTitle}</h2>
      <p class="muted">{text.cardIntro}</p>
      <ActionButton action={chooseLesson} />
    </section>
  );
}
