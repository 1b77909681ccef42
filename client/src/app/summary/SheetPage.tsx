import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { groupsText } from '../../classroom/groups/text.js';
import { Button } from '../../ui/Button.js';
import { PageHeader } from '../../workbench/frame/Header.js';
import { contentsText } from '../contents/text.js';
import { printInLightTheme } from './print-theme.js';
import './summary.css';
import './teacher-sheet.css';

type Props = {
  readonly title: string;
  /** The link that opens the lesson or lab in the simulator. */
  readonly rehearsal: { readonly href: string; readonly label: string };
  readonly children: ComponentChildren;
};

/** The printable page of a teacher's sheet. */
export function SheetPage({ title, rehearsal, children }: Props) {
  useEffect(printInLightTheme, []);
  return (
    <>
      <PageHeader>
        <Button onClick={() => print()}>{contentsText.value.print}</Button>
      </PageHeader>
      <main class="summary-page teacher-sheet">
        <h1>
          {groupsText.value.sheet}: {title}
        </h1>
        {children}
        <div class="buttons summary-controls">
          <a class="button" href={rehearsal.href}>
            {rehearsal.label}
          </a>
        </div>
      </main>
    </>
  );
}
