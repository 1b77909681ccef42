import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

/** A pop-up menu for less frequent actions. It closes on any click, inside or outside. */
export function Menu(props: {
  readonly title: string;
  /** An accessible label, for when the title is a symbol. */
  readonly label?: string;
  readonly children: ComponentChildren;
}) {
  const ref = useRef<HTMLDetailsElement>(null);
  const close = (): void => {
    if (ref.current !== null) ref.current.open = false;
  };
  useEffect(() => {
    const onPress = ({ target }: PointerEvent): void => {
      if (target instanceof Node && ref.current?.contains(target) === false) close();
    };
    addEventListener('pointerdown', onPress);
    return () => removeEventListener('pointerdown', onPress);
  }, []);
  return (
    <details
      class="menu"
      ref={ref}
      onKeyDown={({ key }) => {
        if (key === 'Escape') close();
      }}
    >
      <summary class="button" aria-label={props.label} title={props.label}>
        {props.title}
      </summary>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the clicks bubble up from the buttons inside */}
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: activating a button by keyboard also fires a click */}
      <div class="panel" onClick={close}>
        {props.children}
      </div>
    </details>
  );
}
