import { runStrings } from '../../strings/index.js';
import { WrittenWord } from '../cover/WrittenWord.js';
import { written } from '../cover/written.js';
import { type Member, useCluster } from '../members.js';
import {
  type Compared,
  compareOrders,
  type Delivered,
  firstDeliveries,
  referenceOf,
} from '../model/deliveries.js';
import { redundancy } from '../model/spreads.js';
import { notShown } from '../model/tallies.js';
import { SayNumbered } from '../parts/SayNumbered.js';
import { useInSight } from '../parts/useInSight.js';
import { useScreen } from '../screen.js';
import { reignVar } from '../theme.js';

/**
 * With more columns than this, only the visible ones are rendered in full, because rendering all of them
 * exceeds the frame budget.
 */
const wholeMax = 12;

/**
 * Shows each node's delivered messages in its own column and marks those that other nodes delivered in a
 * different order.
 */
export function Deliveries() {
  const screen = useScreen();
  const text = runStrings.value.deliveries;
  const title = text.title;
  const members = useCluster();
  const all = screen.store.panels.value.deliveries;
  const columns = members.map((member) => ({ member, ...(all.get(member.id) ?? { before: 0, shown: [] }) }));
  const reference = referenceOf(columns.map(({ shown }) => shown));
  const compared = columns.map(({ shown }) => compareOrders(shown, reference));
  const movedCount = compared.reduce((count, { moved }) => count + moved.size, 0);
  const missingCount = compared.reduce((count, { missing }) => count + missing.length, 0);
  const repeatedCount = columns.reduce(
    (count, { shown }) => count + shown.length - firstDeliveries(shown).length,
    0,
  );
  const { reports } = notShown(screen.store.panels.value.tallies);
  return (
    <section class="panel deliveries" aria-label={title}>
      <header>
        <h2>{title}</h2>
        <p role="status">
          {reference.length === 0 ? text.note : verdictOf(movedCount, missingCount, reports)}
          {repeatedCount > 0 && ` · ${text.repeatedCount(repeatedCount)}`}
        </p>
      </header>
      {reference.length === 0 ? (
        <p class="empty">{text.empty}</p>
      ) : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users need the focus to scroll it
        <div class="delivery-columns" tabIndex={0} style={{ '--columns': columns.length }}>
          {columns.map(({ member, before, shown }, i) => (
            <Column
              key={member.id}
              member={member}
              before={before}
              shown={shown}
              compared={compared[i] ?? { moved: new Set(), missing: [] }}
              isWhole={columns.length <= wholeMax}
              isFirst={i === 0}
            />
          ))}
        </div>
      )}
      <LastSpread reference={reference} reached={columns.map(({ shown }) => shown)} />
      {!screen.isWall && <SayNumbered />}
    </section>
  );
}

/**
 * Summarises the differences between the columns. If trace reports were lost, it does not claim that all
 * orders agree.
 */
function verdictOf(moved: number, missing: number, lost: number): string {
  const { deliveries, notShown: text } = runStrings.value;
  if (lost === 0) return deliveries.verdict(moved, missing);
  const incomplete = text.verdict;
  return moved + missing === 0 ? incomplete : `${deliveries.verdict(moved, missing)} · ${incomplete}`;
}

/**
 * Shows the hop count and redundancy of the latest broadcast, if the protocol's messages carry that
 * information.
 */
function LastSpread(props: {
  readonly reference: readonly Delivered[];
  readonly reached: readonly (readonly Delivered[])[];
}) {
  const screen = useScreen();
  const last = props.reference.at(-1);
  const spread = last === undefined ? undefined : screen.store.panels.value.spreads.get(last.id);
  if (last === undefined || spread === undefined) return null;
  const reached = props.reached.filter((shown) => shown.some(({ id }) => id === last.id)).length;
  const more = redundancy(spread, reached, notShown(screen.store.panels.value.tallies).events);
  const text = runStrings.value.deliveries;
  if (more === null) return <p class="spread">{text.spreadInPart(written(last.preview), reached)}</p>;
  return (
    <p class="spread">
      {text.spread(written(last.preview), reached, spread.hops, spread.copies)}
      <strong> {text.redundancy(more)}</strong>
    </p>
  );
}

type ColumnProps = {
  readonly member: Member;
  readonly before: number;
  readonly shown: readonly Delivered[];
  readonly compared: Compared;
  /** Whether to render the column's content even when it is scrolled out of view. */
  readonly isWhole: boolean;
  readonly isFirst: boolean;
};

function Column(props: ColumnProps) {
  const { ref, isInSight } = useInSight<HTMLDivElement>();
  const { member } = props;
  return (
    <div class={`delivery-column ${member.look}`} ref={ref}>
      <h3 class="clip" title={member.name}>
        {member.name}
      </h3>
      {(props.isWhole || isInSight) && <Order {...props} />}
    </div>
  );
}

function Order(props: Omit<ColumnProps, 'isWhole'>) {
  const screen = useScreen();
  const text = runStrings.value.deliveries;
  const { member, compared } = props;
  const first = new Set(firstDeliveries(props.shown));
  return (
    <>
      <ol start={props.before + 1}>
        {props.shown.map((each, place) => {
          const look = !first.has(each) ? 'repeated' : compared.moved.has(each.id) ? 'moved' : '';
          return (
            <li key={props.before + place}>
              <Chip each={each} look={look} said={look === '' ? '' : text[look]} isAgain={!props.isFirst} />
            </li>
          );
        })}
      </ol>
      {compared.missing.length > 0 && (
        <ul aria-label={text.missing(screen.nameOf(member.id))}>
          {compared.missing.map((each) => (
            <li key={each.id}>
              <Chip each={each} look="missing" said={text.notHere} isAgain={!props.isFirst} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function Chip(props: {
  readonly each: Delivered;
  readonly look: string;
  readonly said: string;
  readonly isAgain: boolean;
}) {
  const screen = useScreen();
  const { each, look, said } = props;
  const from = runStrings.value.deliveries.from(screen.nameOf(each.origin));
  const place = screen.nodes.value.indexOf(each.origin);
  return (
    <span
      class={`delivery ${look}`}
      style={{ '--of': reignVar(place + 1) }}
      title={[written(each.preview), from, said].filter((part) => part !== '').join(' · ')}
    >
      <span class="clip">
        <WrittenWord text={each.preview} isAgain={props.isAgain} />
      </span>
      {(look === 'moved' || look === 'repeated') && (
        <span class="delivery-mark" aria-hidden="true">
          {look === 'moved' ? '↕' : '↻'}
        </span>
      )}
      {said !== '' && <span class="unseen">{said}</span>}
    </span>
  );
}
