import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button } from './Button.js';
import { commonText } from './text/common.text.js';

/** The kinds of notice, most urgent first. An error is a failure of the user's own action or node. */
const kinds = ['error', 'warning', 'request', 'status', 'hint'] as const;

type Props = {
  readonly kind?: (typeof kinds)[number];
  /** Replaces what the close button does. With null, there is no such button. */
  readonly onClose?: (() => void) | null;
  readonly children: ComponentChildren;
};

/** The open notices by their IDs, oldest first. */
const openNotices = signal<ReadonlyMap<number, Required<Props>>>(new Map());
/** Number of mounted areas other than the fallback. */
const areaCount = signal(0);
let nextId = 0;

/** Queues its children for the page's `NoticeArea` until it is closed or unmounted. Renders nothing itself. */
export function Notice({ kind = 'status', onClose, children }: Props) {
  const [id] = useState(() => nextId++);
  const [isClosed, setClosed] = useState(false);
  const close = onClose === undefined ? () => setClosed(true) : onClose;
  useLayoutEffect(() => {
    if (!isClosed)
      openNotices.value = new Map(openNotices.peek()).set(id, { kind, onClose: close, children });
  });
  useLayoutEffect(
    () => () => {
      openNotices.value = new Map([...openNotices.peek()].filter(([each]) => each !== id));
    },
    [isClosed],
  );
  return null;
}

/** Marks where a screen shows its one notice. */
export function NoticeArea() {
  useLayoutEffect(() => {
    areaCount.value++;
    return () => {
      areaCount.value--;
    };
  }, []);
  return <CurrentNotice />;
}

/** Shows the notice on a screen that has no `NoticeArea`. */
export function FallbackNoticeArea() {
  return areaCount.value === 0 ? <CurrentNotice /> : null;
}

function CurrentNotice() {
  const [id, notice] = chooseNotice() ?? [];
  const ref = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    // On a zoomed page, the button that failed may be far from this place.
    if (notice?.kind === 'error') ref.current?.scrollIntoView({ block: 'nearest' });
  }, [id]);
  if (notice === undefined) return null;
  const { kind, onClose, children } = notice;
  const role = kind === 'error' || kind === 'warning' ? 'alert' : 'status';
  return (
    <section key={id} ref={ref} class="notice" data-kind={kind} role={role}>
      <div>{children}</div>
      {onClose !== null && (
        <Button kind="quiet" label={commonText.value.close} onClick={onClose}>
          ×
        </Button>
      )}
    </section>
  );
}

/** Returns the newest notice of the most urgent kind. Requests wait their turn, so that an answer never goes to the wrong one. */
function chooseNotice() {
  const all = [...openNotices.value];
  return kinds
    .map((kind) => all.filter(([, each]) => each.kind === kind).at(kind === 'request' ? 0 : -1))
    .find((entry) => entry !== undefined);
}
