import { useEffect, useState } from 'preact/hooks';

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
