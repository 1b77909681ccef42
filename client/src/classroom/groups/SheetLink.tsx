import { formatRoute } from '../../ui/platform/routes.js';
import { groupsText } from './text.js';

type Props = {
  /** The id of a lesson or a lab. */
  readonly id: string;
  /** Its title, by which a screen reader distinguishes several links. */
  readonly title?: string;
  /** The number of the class plan's item whose wording applies. */
  readonly plan?: number | undefined;
  readonly class?: string;
};

/** Opens a teacher's sheet in a new tab, so that this one stays in the room. */
export function SheetLink({ id, title, plan, class: className }: Props) {
  const { sheet } = groupsText.value;
  return (
    <a
      class={className}
      href={formatRoute('sheet', { sheet: id, plan })}
      target="_blank"
      rel="noopener"
      aria-label={title && `${sheet}: ${title}`}
    >
      {sheet} ↗
    </a>
  );
}
