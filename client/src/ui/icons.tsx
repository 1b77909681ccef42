export const PauseIcon = () => <FilledIcon path="M2 1h3v10H2zM7 1h3v10H7z" />;
export const PlayIcon = () => <FilledIcon path="M2.5 1l8 5-8 5z" />;

export function CheckIcon() {
  return (
    <svg class="icon" viewBox="0 0 12 12" aria-hidden="true">
      <path d="M2 6.5l3 3 5-6.5" fill="none" stroke="currentColor" stroke-width="1.6" />
    </svg>
  );
}

/** A clock with an arrow that turns it back. */
export function HistoryIcon() {
  const path = 'M1.3 4.3A5 5 0 1 1 1.1 7M1 1.6v2.8h2.8M6 3.4V6l1.8 1.1';
  return (
    <svg class="icon" viewBox="0 0 12 12" aria-hidden="true">
      <path d={path} fill="none" stroke="currentColor" stroke-linecap="round" stroke-linejoin="round" />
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
