import { getEpochColourCssVar } from './theme.js';

export function CrownIcon(props: { readonly epoch: number }) {
  return (
    <svg class="icon" viewBox="0 0 24 18" aria-hidden="true">
      <path d={crownPath} style={{ fill: getEpochColourCssVar(props.epoch) }} />
    </svg>
  );
}

/** The SVG path of a crown, in a 24 by 18 box. */
const crownPath = 'M1 3l5.6 5L12 0l5.4 8L23 3l-2.6 15H3.6z';

export const PauseIcon = () => <FilledIcon path="M2 1h3v10H2zM7 1h3v10H7z" />;
export const DownloadIcon = () => <FilledIcon path="M5 0h2v4h3L6 8.5 2 4h3zM1 10h10v1.5H1z" />;
export const PlayIcon = () => <FilledIcon path="M2.5 1l8 5-8 5z" />;

export function CheckIcon() {
  return (
    <svg class="icon" viewBox="0 0 12 12" aria-hidden="true">
      <path d="M2 6.5l3 3 5-6.5" fill="none" stroke="currentColor" stroke-width="1.6" />
    </svg>
  );
}

function FilledIcon({ path }: { readonly path: string }) {
  return (
    <svg class="icon" viewBox="0 0 12 12" aria-hidden="true">
      <path d={path} fill="currentColor" />
    </svg>
  );
}
