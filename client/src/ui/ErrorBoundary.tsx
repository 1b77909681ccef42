import type { ComponentChildren } from 'preact';
import { useErrorBoundary, useState } from 'preact/hooks';

type Props = {
  /** Identifies the displayed data. The children are rendered again when it changes. */
  readonly resetKey: unknown;
  readonly fallback: ComponentChildren;
  readonly children: ComponentChildren;
};

/** Shows `fallback` if rendering throws, as it can when another tab has published malformed data. */
export function ErrorBoundary({ resetKey, fallback, children }: Props) {
  const [failure, setFailure] = useState<Pick<Props, 'resetKey'> | null>(null);
  useErrorBoundary((error: unknown) => {
    console.warn('The activity could not be displayed:', error);
    setFailure({ resetKey });
  });
  return failure !== null && failure.resetKey === resetKey ? fallback : children;
}
