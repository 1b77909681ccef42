import { useRef } from 'preact/hooks';
import { Button } from './Button.js';

/** A button that lets the user choose a file. */
export function FileButton({
  label,
  onFile,
}: {
  readonly label: string;
  readonly onFile: (file: File) => Promise<void>;
}) {
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onClick={() => picker.current?.click()}>{label}</Button>
      <input
        ref={picker}
        type="file"
        aria-label={label}
        hidden
        onChange={async ({ currentTarget }) => {
          const [file] = currentTarget.files ?? [];
          // Otherwise, choosing the same file again would not cause an event.
          currentTarget.value = '';
          if (file !== undefined) await onFile(file);
        }}
      />
    </>
  );
}
