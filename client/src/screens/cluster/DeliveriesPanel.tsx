import {
  chooseReferenceDeliveryOrder,
  compareDeliveryOrders,
  type DeliveredMessage,
  type DeliveryOrderComparison,
  dropRepeatedDeliveries,
} from '../../model/view-state/deliveries.js';
import { relativeMessageRedundancy } from '../../model/view-state/spread-stats.js';
import { countMissingEvents } from '../../model/view-state/trace-counts.js';
import { useNavigation, useRoster, useViewStore } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';
import { redact } from '../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import { useIsVisible } from '../../ui/useIsVisible.js';
import { type ClusterMember, useClusterMembers } from '../members.js';
import { BroadcastNumbersButton } from '../parts/BroadcastNumbersButton.js';
import { UserText } from '../redaction/UserText.js';

/**
 * Maximum number of table columns (one per node) to render up front. In a wider table, off-screen columns are
 * skipped to save time.
 */
const maxEagerColumns = 12;

/**
 * Shows each node's delivered messages in its own column and marks those that other nodes delivered in a
 * different order.
 */
export function DeliveriesPanel() {
  const viewStore = useViewStore();
  const navigation = useNavigation();
  const text = runStrings.value.deliveries;
  const title = text.title;
  const members = useClusterMembers();
  const all = viewStore.panels.value.deliveries;
  const columns = members.map((member) => ({ member, ...(all.get(member.id) ?? { before: 0, shown: [] }) }));
  const reference = chooseReferenceDeliveryOrder(columns.map(({ shown }) => shown));
  const compared = columns.map(({ shown }) => compareDeliveryOrders(shown, reference));
  const movedCount = compared.reduce((count, { moved }) => count + moved.size, 0);
  const missingCount = compared.reduce((count, { missing }) => count + missing.length, 0);
  const repeatedCount = columns.reduce(
    (count, { shown }) => count + shown.length - dropRepeatedDeliveries(shown).length,
    0,
  );
  const { reports } = countMissingEvents(viewStore.panels.value.tallies);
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
              isAlwaysRendered={columns.length <= maxEagerColumns}
              isFirst={i === 0}
            />
          ))}
        </div>
      )}
      <LastBroadcastStats reference={reference} reached={columns.map(({ shown }) => shown)} />
      {!navigation.isProjector && <BroadcastNumbersButton />}
    </section>
  );
}

/**
 * Summarises how many messages the nodes delivered out of order (`moved`) or not at all (`missing`). If trace
 * events were `lost`, it says that the comparison is incomplete.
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
function LastBroadcastStats(props: {
  readonly reference: readonly DeliveredMessage[];
  readonly reached: readonly (readonly DeliveredMessage[])[];
}) {
  const viewStore = useViewStore();
  const last = props.reference.at(-1);
  const spread = last === undefined ? undefined : viewStore.panels.value.spread.get(last.id);
  if (last === undefined || spread === undefined) return null;
  const reached = props.reached.filter((shown) => shown.some(({ id }) => id === last.id)).length;
  const more = relativeMessageRedundancy(
    spread,
    reached,
    countMissingEvents(viewStore.panels.value.tallies).events,
  );
  const text = runStrings.value.deliveries;
  if (more === null) return <p class="spread">{text.spreadInPart(redact(last.preview), reached)}</p>;
  return (
    <p class="spread">
      {text.spread(redact(last.preview), reached, spread.hops, spread.copies)}
      <strong> {text.redundancy(more)}</strong>
    </p>
  );
}

type ColumnProps = {
  readonly member: ClusterMember;
  readonly before: number;
  readonly shown: readonly DeliveredMessage[];
  readonly compared: DeliveryOrderComparison;
  /** Whether to render the column's content even when it is scrolled out of view. */
  readonly isAlwaysRendered: boolean;
  readonly isFirst: boolean;
};

function Column(props: ColumnProps) {
  const { ref, isVisible } = useIsVisible<HTMLDivElement>();
  const { member } = props;
  return (
    <div class={`delivery-column ${member.look}`} ref={ref}>
      <h3 class="clip" title={member.name}>
        {member.name}
      </h3>
      {(props.isAlwaysRendered || isVisible) && <Order {...props} />}
    </div>
  );
}

function Order(props: Omit<ColumnProps, 'isAlwaysRendered'>) {
  const roster = useRoster();
  const text = runStrings.value.deliveries;
  const { member, compared } = props;
  const first = new Set(dropRepeatedDeliveries(props.shown));
  return (
    <>
      <ol start={props.before + 1}>
        {props.shown.map((each, place) => {
          const look = !first.has(each) ? 'repeated' : compared.moved.has(each.id) ? 'moved' : '';
          return (
            <li key={props.before + place}>
              <Chip
                each={each}
                look={look}
                description={look === '' ? '' : text[look]}
                isRepeat={!props.isFirst}
              />
            </li>
          );
        })}
      </ol>
      {compared.missing.length > 0 && (
        <ul aria-label={text.missing(roster.nameOf(member.id))}>
          {compared.missing.map((each) => (
            <li key={each.id}>
              <Chip each={each} look="missing" description={text.notHere} isRepeat={!props.isFirst} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function Chip(props: {
  readonly each: DeliveredMessage;
  readonly look: string;
  readonly description: string;
  readonly isRepeat: boolean;
}) {
  const roster = useRoster();
  const { each, look, description } = props;
  const from = runStrings.value.deliveries.from(roster.nameOf(each.origin));
  const place = roster.nodes.value.indexOf(each.origin);
  return (
    <span
      class={`delivery ${look}`}
      style={{ '--sender': getEpochColourCssVar(place + 1) }}
      title={[redact(each.preview), from, description].filter((part) => part !== '').join(' · ')}
    >
      <span class="clip">
        <UserText text={each.preview} isRepeat={props.isRepeat} />
      </span>
      {(look === 'moved' || look === 'repeated') && (
        <span class="delivery-mark" aria-hidden="true">
          {look === 'moved' ? '↕' : '↻'}
        </span>
      )}
      {description !== '' && <span class="visually-hidden">{description}</span>}
    </span>
  );
}
