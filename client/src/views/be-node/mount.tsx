import '../styles/index.css';
import '../styles/reigns.css';
import '../styles/be-node.css';
import { render } from 'preact';
import { restoreLanguage } from '../../strings/index.js';
import { applyTheme, theme } from '../theme.js';
import { BeNode, type NodeRuns } from './BeNode.js';

/** Renders the quiz into an element. */
export function mountNode(runs: NodeRuns, element: Element): void {
  applyTheme(theme.peek());
  import('../fonts.js').catch((cause: unknown) => console.warn('The fonts could not be loaded:', cause));
  const show = (): void => render(<BeNode {...runs} />, element);
  restoreLanguage().then(show, (cause: unknown) => {
    console.warn(cause);
    show();
  });
}
