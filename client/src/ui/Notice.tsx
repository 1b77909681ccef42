import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from './Button.js';
import { commonText } from './text/common.text.js';

/** A notice that the user can dismiss, because it may cover a part of the screen. */
export function Notice(props: { readonly role?: 'alert'; readonly children: ComponentChildren }) {
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed) return null;
  return (
    <section class="prompt" role={props.role ?? 'status'}>
      {props.children}
      <Button kind="quiet" onClick={() => setDismissed(true)}>
        {commonText.value.close}
      </Button>
    </section>
  );
}
