import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';

type Props = {
  /** Omit this to make a submit button for the enclosing form. */
  readonly onClick?: () => void;
  readonly children: ComponentChildren;
  readonly kind?: 'plain' | 'main' | 'fault' | 'quiet';
  /** The reason why the button is disabled. Null or absent if it is enabled. */
  readonly off?: string | null | undefined;
  readonly title?: string;
  readonly pressed?: boolean;
  readonly label?: string;
};

/**
 * A button that explains why it is disabled. A disabled button stays focusable and readable but ignores
 * clicks.
 */
export function Button(props: Props) {
  const id = useId();
  const { off = null, kind = 'plain' } = props;
  const isOff = off !== null;
  return (
    <button
      type={props.onClick === undefined ? 'submit' : 'button'}
      class={`button ${kind}`}
      title={off ?? props.title}
      aria-disabled={isOff}
      aria-describedby={isOff ? id : undefined}
      aria-pressed={props.pressed}
      aria-label={props.label}
      onClick={() => {
        if (!isOff) props.onClick?.();
      }}
    >
      {props.children}
      {isOff && (
        <span id={id} class="unseen">
          {off}
        </span>
      )}
    </button>
  );
}
