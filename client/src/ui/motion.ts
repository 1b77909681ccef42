import { signal } from '@preact/signals';

/** Whether the user has enabled the `prefers-reduced-motion` setting. */
export const reducedMotion = signal(false);

if (typeof matchMedia !== 'undefined') {
  const query = matchMedia('(prefers-reduced-motion: reduce)');
  reducedMotion.value = query.matches;
  query.addEventListener('change', () => {
    reducedMotion.value = query.matches;
  });
}
