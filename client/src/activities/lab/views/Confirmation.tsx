import { Button } from '../../../ui/Button.js';
import { Menu, type Submenu } from '../../../ui/Menu.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';

type Props = {
  /** Pass `Submenu` inside a menu. */
  readonly as?: typeof Submenu;
  readonly title: string;
  readonly warning: string;
  /** True if the action affects the other members too. */
  readonly isShared: boolean;
  readonly onConfirm: () => void;
};

/** A button that says what its action discards before it performs the action. */
export function Confirmation({ as: Container = Menu, title, warning, isShared, onConfirm }: Props) {
  const text = labsText.value;
  return (
    <Container title={title}>
      <p>{warning}</p>
      <Button kind="main" onClick={onConfirm}>
        {isShared ? text.confirmForGroup : text.confirm}
      </Button>
    </Container>
  );
}

/** The button that starts the round again with a new run. */
export function RestartRound({ view, ...props }: LabViewProps & Pick<Props, 'as' | 'title'>) {
  return (
    <Confirmation
      {...props}
      warning={labsText.value.warnings.restart}
      isShared={!view.isAlone}
      onConfirm={() => view.intervene('restart', (seen) => view.driver.restart(seen))}
    />
  );
}

type SkipProps = LabViewProps & Pick<Props, 'as' | 'title'> & { readonly to?: number };

/** The button that opens the round with the number `to`, which is the next one by default. */
export function SkipRound({ view, to, ...props }: SkipProps) {
  return (
    <Confirmation
      {...props}
      warning={labsText.value.warnings.skip}
      isShared={!view.isAlone}
      onConfirm={() => view.intervene('skip', (seen) => view.driver.open(to ?? seen.round + 1, seen))}
    />
  );
}
