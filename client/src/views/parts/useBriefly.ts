import { useEffect, useState } from 'preact/hooks';

/** How long the text stays visible, in ms. */
const shownMs = 3000;

/** A state hook for a text that clears itself after a few seconds. */
export function useBriefly(): readonly [string | null, (text: string | null) => void] {
  const [said, setSaid] = useState<{ readonly text: string | null }>({ text: null });
  useEffect(() => {
    if (said.text === null) return undefined;
    const timer = setTimeout(() => setSaid({ text: null }), shownMs);
    return () => clearTimeout(timer);
  }, [said]);
  return [said.text, (text) => setSaid({ text })];
}
