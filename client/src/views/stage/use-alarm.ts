import { useRef } from 'preact/hooks';
import { runStrings } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { liesOf, sayLies } from './Evidence.js';
import { whyBroken } from './Safety.js';
import { sayTwoStories } from './say-two-stories.js';

/**
 * How long an alarm takes priority in the headline, in ms. The invariants button keeps showing it afterwards.
 */
const alarmMs = 20_000;

/**
 * Returns a headline for a recently violated invariant or for new evidence against a node, or null if there
 * is neither.
 */
export function useAlarm(): { readonly text: string; readonly why: string } | null {
  const screen = useScreen();
  const safety = screen.safety.value;
  const last = useRef({ what: '', sinceMs: 0 });
  const broken = safety?.rules.filter(({ verdict }) => verdict === 'broken') ?? [];
  const lies = liesOf(screen).nodes;
  const what = [...broken.map(({ rule }) => rule), ...lies].join();
  if (last.current.what !== what) last.current = { what, sinceMs: performance.now() };
  const isNews = what !== '' && performance.now() - last.current.sinceMs < alarmMs;
  if (!isNews || screen.store.past.shown.value !== null) return null;
  const text = runStrings.value.safety;
  const [rule] = broken;
  const { moments } = screen.store.panels.value.story;
  const told = moments.findLast((moment) => moment.kind === 'two-stories' && lies.includes(moment.node));
  if (rule === undefined && told?.kind === 'two-stories') return sayTwoStories(screen, told);
  if (rule === undefined || safety === null) return { text: `${sayLies(screen).said}.`, why: text.liesWhy };
  return { text: text.isBroken(text.nameOf(rule.rule)), why: whyBroken(rule, safety, screen) };
}
