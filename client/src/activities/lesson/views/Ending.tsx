import { useLayoutEffect, useRef } from 'preact/hooks';
import { formatRoute } from '../../../ui/platform/routes.js';
import { scrollIntoView } from '../../../ui/platform/scroll-into-view.js';
import { useCluster } from '../../../workbench/stores/index.js';
import { keepFormulasTogether } from '../../glossary/terms.js';
import type { Lesson } from '../lesson.js';
import { getTakeaway } from '../step-text.js';
import { playerText } from '../text.js';
import { useIsUpright } from './LessonLayout.js';
import { ColouredSentence, useWording } from './StepView.js';
import './step.css';

/** Maximum number of nodes in the playground that a lesson links to. More would be too small to click on a phone. */
const maxPlaygroundNodes = 8;

/** Shows the sentence to remember. It is folded until `isOpen`, because it gives away the experiment's outcome. */
export function Takeaway({ lesson, isOpen }: { readonly lesson: Lesson; readonly isOpen: boolean }) {
  const ref = useRef<HTMLDetailsElement>(null);
  const wording = useWording();
  const isUpright = useIsUpright();
  useLayoutEffect(() => {
    // On a phone, the layout scrolls the page.
    if (isOpen && !isUpright) scrollIntoView(ref.current);
  }, [isOpen]);
  return (
    <details ref={ref} class="takeaway" open={isOpen}>
      <summary>{playerText.value.takeaway}</summary>
      <p>
        <ColouredSentence text={keepFormulasTogether(getTakeaway(lesson, wording))} />
      </p>
    </details>
  );
}

/** Links to a playground that runs the lesson's protocol. The lesson's own options would suppress timeouts and retries. */
export function PlaygroundLink({ lesson, target }: { readonly lesson: Lesson; readonly target?: '_blank' }) {
  const { protocol } = useCluster().status.value;
  const tabs = Math.min(maxPlaygroundNodes, lesson.simulatedNodeCount ?? lesson.nodeCount);
  return (
    <a class="lesson-link" href={formatRoute('playground', { tabs, protocol })} target={target}>
      {playerText.value.openPlayground}
    </a>
  );
}
