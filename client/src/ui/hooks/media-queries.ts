import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';

/** Whether the user has enabled the `prefers-reduced-motion` setting. */
export const reducedMotion = signal(false);

if (typeof matchMedia !== 'undefined') {
  const query = matchMedia('(prefers-reduced-motion: reduce)');
  reducedMotion.value = query.matches;
  query.addEventListener('change', () => {
    reducedMotion.value = query.matches;
  });
}

/** The width up to which the stylesheets use their phone layout. */
const narrowQuery = '(max-width: 720px)';

/** Returns whether the window is as narrow as a phone, and re-renders the component when that changes. */
export function useIsNarrow(): boolean {
  return useMediaQuery(narrowQuery);
}

/** Returns whether the window has space for two columns, as a laptop's has, and re-renders the component when that changes. */
export function useIsLarge(): boolean {
  return useMediaQuery('(min-width: 901px) and (min-height: 501px)');
}

/** Returns whether a media query matches, and re-renders the component when that changes. */
export function useMediaQuery(media: string): boolean {
  const [matches, setMatches] = useState(() => matchMedia(media).matches);
  useEffect(() => {
    const query = matchMedia(media);
    const update = (): void => setMatches(query.matches);
    update();
    query.addEventListener('change', update);
    return () => query.removeEventListener('change', update);
  }, [media]);
  return matches;
}
