import { useRef } from 'preact/hooks';
import { Button, type ButtonKind } from './Button.js';

type Props = {
  readonly label: string;
  readonly kind?: ButtonKind;
  /** The file extensions that the picker offers. */
  readonly accept?: string;
  readonly onFile: (file: File) => Promise<unknown>;
};

/** A button that lets the user choose a file. */
export function FileButton({ label, kind, accept, onFile }: Props) {
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button kind={kind} onClick={() => picker.current?.click()}>
        {label}
      </Button>
      <input
        ref={picker}
        type="file"
        accept={accept}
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
