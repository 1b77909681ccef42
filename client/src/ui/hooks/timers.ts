import { useEffect, useState } from 'preact/hooks';

/** Renders the component again every `everyMs` while the page is visible, for content that depends on the current time. Null stops that. */
export function usePeriodicRerender(everyMs: number | null): void {
  const [, setTick] = useState(0);
  useEffect(() => {
    if (everyMs === null) return undefined;
    const timer = setInterval(() => {
      if (!document.hidden) setTick((tick) => tick + 1);
    }, everyMs);
    return () => clearInterval(timer);
  }, [everyMs]);
}

/** Returns true once a condition has held continuously for `durationMs`. */
export function useSustainedCondition(condition: boolean, durationMs: number): boolean {
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    if (!condition) return undefined;
    const timer = setTimeout(() => setLong(true), durationMs);
    return () => {
      clearTimeout(timer);
      setLong(false);
    };
  }, [condition, durationMs]);
  return condition && isLong;
}

/** How long the text stays visible, in ms. */
const shownMs = 3000;

/** A state hook for a text that clears itself after a few seconds. */
export function useTransientText(): readonly [string | null, (text: string | null) => void] {
  const [state, setState] = useState<{ readonly text: string | null }>({ text: null });
  useEffect(() => {
    if (state.text === null) return undefined;
    const timer = setTimeout(() => setState({ text: null }), shownMs);
    return () => clearTimeout(timer);
  }, [state]);
  return [state.text, (text) => setState({ text })];
}
