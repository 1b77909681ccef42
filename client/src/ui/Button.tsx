import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';

export type ButtonKind = 'plain' | 'main' | 'fault' | 'quiet';

type Props = {
  /** The click handler. Without one, the button submits the enclosing form. */
  readonly onClick?: () => void;
  readonly children: ComponentChildren;
  readonly kind?: ButtonKind | undefined;
  /** The reason why the button is disabled. Null or absent if it is enabled. */
  readonly disabledReason?: string | null | undefined;
  readonly title?: string | undefined;
  readonly pressed?: boolean | undefined;
  readonly label?: string | undefined;
};

/**
 * A button that explains why it is disabled. A disabled button stays focusable and readable but ignores
 * clicks.
 */
export function Button(props: Props) {
  const id = useId();
  const { disabledReason = null, kind = 'plain' } = props;
  const isDisabled = disabledReason !== null;
  return (
    <button
      type={props.onClick === undefined ? 'submit' : 'button'}
      class={`button ${kind}`}
      title={disabledReason ?? props.title}
      aria-disabled={isDisabled}
      aria-describedby={isDisabled ? id : undefined}
      aria-pressed={props.pressed}
      aria-label={props.label}
      onClick={() => {
        if (!isDisabled) props.onClick?.();
      }}
    >
      {props.children}
      {isDisabled && (
        <span id={id} class="visually-hidden">
          {disabledReason}
        </span>
      )}
    </button>
  );
}
