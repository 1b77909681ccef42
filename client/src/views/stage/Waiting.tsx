import type { MessageInfo } from '@quorate/shared/core';
import type { ComponentChildren } from 'preact';
import type { StepInput } from '../../api/types.js';
import { num, runStrings } from '../../strings/index.js';
import { inboxOf, isFirst } from '../model/reduce.js';
import type { Flight } from '../model/state.js';
import { Button } from '../parts/Button.js';
import { Mark } from '../parts/Mark.js';
import { useWords } from '../parts/protocol-words.js';
import { useTick } from '../parts/useTick.js';
import { useScreen } from '../screen.js';

/** The number of digest digits to show, matching the sequence number panel. */
const digitsShown = 4;
/**
 * The number of queued messages to list. The list always reserves this height, so that the content below does
 * not jump with every heartbeat.
 */
const messagesShown = 3;
/**
 * The number of queued messages to list while the run is paused, when the list scrolls and each message can
 * be chosen.
 */
const messagesShownPaused = 40;

/** A titled section with a node's timers and queued messages. */
export function Waits(props: { readonly node: string; readonly name: string }) {
  const screen = useScreen();
  const text = runStrings.value.inspector;
  const inbox = inboxOf(screen.store.panels.value, props.node);
  return (
    <div class="part waits">
      <div class="waits-head">
        <h3>{text.waiting(props.name)}</h3>
        {inbox.length > messagesShown && <p class="why">{text.count(inbox.length)}</p>}
      </div>
      <WaitsList node={props.node} />
    </div>
  );
}

/** Lists a node's timers and its queued messages in order of delivery, at a fixed height. */
export function WaitsList(props: { readonly node: string }) {
  const screen = useScreen();
  const view = screen.store.panels.value;
  const inbox = inboxOf(view, props.node);
  const { paused } = screen.app.status.value;
  const shown = inbox.slice(0, paused ? messagesShownPaused : messagesShown);
  const isEmpty = inbox.length === 0 && Object.keys(view.nodes.get(props.node)?.timers ?? {}).length === 0;
  return (
    <ul class={`waits-list ${paused ? 'paused' : ''}`}>
      <Timers node={props.node} />
      {shown.map((flight) => (
        <Waiting key={flight.id} flight={flight} isFirst={isFirst(view, flight)} />
      ))}
      {isEmpty && <li class="why">{runStrings.value.inspector.nothingWaits}</li>}
    </ul>
  );
}

function Waiting(props: { readonly flight: Flight; readonly isFirst: boolean }) {
  const screen = useScreen();
  const { id, info, from, to } = props.flight;
  const sender = screen.nameOf(from);
  const { kinds, mine } = useWords();
  const kind = kinds?.[info.kind] ?? info.kind;
  const { ballot } = info.summary;
  const carries = typeof ballot === 'number' ? mine.reign(ballot) : carriesText(info);
  const about = [sender, carries].filter((part) => part !== '').join(' · ');
  return (
    <StepItem
      title={`${kind} ${runStrings.value.inspector.from(sender)}`}
      does={runStrings.value.step.deliver(kind)}
      off={props.isFirst ? null : runStrings.value.errors['not-first']}
      next={{ node: to, deliver: id, kind: info.kind }}
      // Dropping a single message is offered only in the playground, because a class would hardly notice it.
      otherwise={
        screen.app.lab?.exercise === null
          ? { does: runStrings.value.step.lose(kind), next: { node: to, lose: id, kind: info.kind } }
          : undefined
      }
    >
      <Mark info={info} />
      <span class="kind clip">{kind}</span>
      <span class="about clip">{about}</span>
    </StepItem>
  );
}

/**
 * A pending message or timer. While the run is paused, clicking it delivers the message or fires the timer.
 */
function StepItem(props: {
  readonly title: string;
  readonly does: string;
  readonly off: string | null;
  readonly next: StepInput;
  readonly otherwise?: { readonly does: string; readonly next: StepInput } | undefined;
  readonly class?: string;
  readonly children: ComponentChildren;
}) {
  const screen = useScreen();
  const { paused } = screen.app.status.value;
  const look = `wait ${props.class ?? ''}`;
  if (!paused || screen.app.watching || screen.app.recorded !== undefined) {
    return (
      <li class={look} title={props.title}>
        {props.children}
      </li>
    );
  }
  const off = screen.labOff() ?? props.off;
  const { otherwise } = props;
  return (
    <li class={otherwise === undefined ? '' : 'wait-choice'}>
      <button
        type="button"
        class={`${look} stepping`}
        title={off ?? props.does}
        aria-disabled={off !== null}
        onClick={() => {
          if (off === null) screen.act(() => screen.app.quorate.step(props.next, screen.run));
        }}
      >
        {props.children}
      </button>
      {otherwise !== undefined && (
        <Button
          kind="quiet"
          off={off}
          title={otherwise.does}
          label={otherwise.does}
          onClick={() => screen.act(() => screen.app.quorate.step(otherwise.next, screen.run))}
        >
          ×
        </Button>
      )}
    </li>
  );
}

/** Describes a message's payload. Returns an empty string for votes and responses, which carry no entries. */
function carriesText(info: MessageInfo): string {
  const { sequence, digest } = info.summary;
  // Show the sequence number and digest, so that users can spot a sender that equivocates.
  if (typeof sequence === 'number' && typeof digest === 'string')
    return `${num(sequence)}: ${digest.slice(0, digitsShown)}`;
  return info.kind === 'AppendEntries' || info.entries > 0
    ? runStrings.value.inspector.carries(info.entries)
    : '';
}

/** Lists a node's timers with their remaining time. */
function Timers(props: { readonly node: string }) {
  const screen = useScreen();
  useTick(200);
  const text = runStrings.value;
  const timers = Object.entries(screen.store.panels.value.nodes.get(props.node)?.timers ?? {});
  const nowMs = screen.store.labNowMs();
  // Show durations in real time, as the user experiences them.
  const { pace } = screen.store.panels.value.clock;
  return (
    <>
      {timers.map(([name, timer]) => {
        const allMs = Math.max(1, timer.dueMs - timer.setMs);
        const leftMs = Math.min(allMs, Math.max(0, timer.dueMs - nowMs));
        return (
          <StepItem
            class="running"
            key={name}
            title={text.timers[name] ?? name}
            does={text.step.fire(text.timers[name] ?? name)}
            off={null}
            next={{ node: props.node, fire: name }}
          >
            <svg class="timer" viewBox="-10 -10 20 20" aria-hidden="true">
              <circle r="7" class="track" />
              <circle
                r="7"
                class="left"
                pathLength="1"
                stroke-dasharray={`${leftMs / allMs} 1`}
                transform="rotate(-90)"
              />
            </svg>
            <span class="kind clip">{text.timers[name] ?? name}</span>
            <span class="about clip">
              {text.inspector.left(text.common.ms(leftMs / pace), text.common.ms(allMs / pace))}
            </span>
          </StepItem>
        );
      })}
    </>
  );
}
