import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import './my-node.css';

type Props = {
  readonly title: string;
  readonly children: ComponentChildren;
};

/** A collapsible row. It renders its children only while it is open. */
export function Disclosure({ title, children }: Props) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="disclosure" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && children}
    </details>
  );
}
