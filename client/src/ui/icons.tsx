export const PauseIcon = () => <FilledIcon path="M2 1h3v10H2zM7 1h3v10H7z" />;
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
