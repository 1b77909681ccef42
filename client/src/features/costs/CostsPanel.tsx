import { signal, useSignal } from '@preact/signals';
import { listProtocolNames } from '@quorate/shared/manifest';
import * as v from 'valibot';
import { loadPreference, savePreference } from '../../preferences.js';
import { getProtocolName, getProtocolView } from '../../protocols/registry.js';
import { type Stores, useStores } from '../../stores/index.js';
import { getRoomInfo } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { formatNumber } from '../../ui/text/sentence.js';
import type { CommandCost } from './command-cost.js';
import { lookUpCost } from './command-cost.js';
import {
  type MeasurementFailure,
  measureCommandCostInCluster,
  measuredCommandCount,
} from './measure-cost.js';
import { costsText } from './text.js';
import '../../protocols/common/node-table.css';
import './costs.css';

/**
 * The measured cost of committing one command, for one protocol and cluster size.
 * `isViaFollower` is true if the command was submitted at a follower, which takes two more messages than at
 * the leader.
 */
const MeasurementSchema = v.object({
  protocol: v.picklist<readonly string[]>(listProtocolNames()),
  nodes: v.number(),
  /** The room in which it was measured, or null for the playground. */
  roomCode: v.nullable(v.string()),
  isViaFollower: v.boolean(),
  cost: v.object({ messages: v.number(), bytes: v.number(), writes: v.number(), delays: v.number() }),
});
type CommandCostMeasurement = v.InferOutput<typeof MeasurementSchema>;

const storageKey = 'quorate.costs';
const StoredMeasurementsSchema = v.fallback(
  v.pipe(v.string(), v.parseJson(), v.array(MeasurementSchema)),
  [],
);

/** The latest measurement for each configuration, in the room in which this browser measured last. */
const measurements = signal<readonly CommandCostMeasurement[]>(
  v.parse(StoredMeasurementsSchema, loadPreference(storageKey)),
);

function listMeasurements(roomCode: string | null): readonly CommandCostMeasurement[] {
  return measurements.value.filter((each) => each.roomCode === roomCode);
}

/** Stores a measurement, replacing any earlier one for the same configuration. */
function storeMeasurement(counted: CommandCostMeasurement): void {
  const isOther = ({ protocol, nodes, isViaFollower }: CommandCostMeasurement): boolean =>
    protocol !== counted.protocol || nodes !== counted.nodes || isViaFollower !== counted.isViaFollower;
  measurements.value = [...listMeasurements(counted.roomCode).filter(isOther), counted];
  savePreference(storageKey, JSON.stringify(measurements.value));
}

/**
 * A table that compares protocols by the cost of one command, such as its number of messages. It shows this
 * room's measurements together with the simulator's.
 */
export function CostsPanel() {
  const { cluster, room, roster, commands } = useStores();
  const done = useSignal<number | null>(null);
  const error = useSignal<MeasurementFailure | null>(null);
  const { status } = cluster;
  const { protocol, voters } = status.value;
  const text = costsText.value;
  const roomCode = getRoomInfo(room)?.code ?? null;
  const rows = listMeasurements(roomCode);
  const count = async (): Promise<void> => {
    if (protocol === null) return;
    done.value = 0;
    error.value = null;
    const isViaFollower = cluster.readStatus().leader !== roster.self?.id;
    try {
      const cost = await measureCommandCostInCluster(
        cluster,
        roster.self?.id ?? '',
        commands.client(),
        isViaFollower,
        (counted) => {
          done.value = counted;
        },
      );
      if (typeof cost === 'string') error.value = cost;
      else storeMeasurement({ protocol, nodes: voters.length, roomCode, isViaFollower, cost });
    } finally {
      done.value = null;
    }
  };
  const disabledReason =
    done.value === null ? commands.sendDisabledReason() : text.counting(done.value, measuredCommandCount);
  return (
    <section class="panel logs costs" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
      </header>
      <p>
        <Button kind="quiet" disabledReason={disabledReason} onClick={() => commands.act(count)}>
          {done.value === null
            ? text.count(measuredCommandCount)
            : text.counting(done.value, measuredCommandCount)}
        </Button>{' '}
        <span class="muted">{text.hint}</span>
      </p>
      {error.value !== null && (
        <p class="error" role="alert">
          {text[error.value]}
        </p>
      )}
      {rows.length > 0 && <CostTable rows={rows} />}
    </section>
  );
}

/** Returns the latest measurements, as many as fit on the projector. */
export function getProjectedMeasurements({ room }: Stores): readonly CommandCostMeasurement[] {
  return listMeasurements(getRoomInfo(room)?.code ?? null).slice(-3);
}

/** The projector's version of the panel, which shows the teacher's measurements. */
export function ProjectedCosts({ data }: { readonly data: unknown }) {
  const text = costsText.value;
  const rows = v.is(v.array(MeasurementSchema), data) ? data : [];
  return (
    <section class="panel logs costs" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
      </header>
      {rows.length > 0 ? <CostTable rows={rows} /> : <p class="empty">{text.empty}</p>}
    </section>
  );
}

function CostTable({ rows }: { readonly rows: readonly CommandCostMeasurement[] }) {
  const text = costsText.value;
  return (
    <table>
      <caption>{text.bytesHint}</caption>
      <thead>
        <tr>
          <th scope="col">{text.perCommand}</th>
          <th scope="col">{text.messages}</th>
          <th scope="col">{text.bytes}</th>
          <th scope="col">{text.writes}</th>
          <th scope="col" title={text.delaysHint}>
            {text.delays}
          </th>
        </tr>
      </thead>
      {rows.map(({ protocol: name, nodes, isViaFollower, cost }) => {
        const simulated = lookUpCost(getProtocolView(name).costs ?? {}, nodes, isViaFollower);
        return (
          <tbody key={`${name} ${nodes} ${isViaFollower}`}>
            <tr>
              <th scope="row">
                {text.of(getProtocolName(name), nodes)}
                {isViaFollower && <span class="muted"> {text.elsewhere}</span>}
              </th>
              <Figures cost={cost} />
            </tr>
            {simulated !== undefined && (
              <tr class="muted">
                <th scope="row">{text.simulated}</th>
                <Figures cost={simulated} />
              </tr>
            )}
          </tbody>
        );
      })}
    </table>
  );
}

function Figures({ cost }: { readonly cost: CommandCost }) {
  return (
    <>
      <td>{formatNumber(cost.messages)}</td>
      <td>{formatNumber(cost.bytes)}</td>
      <td>{formatNumber(cost.writes)}</td>
      <td>{formatNumber(cost.delays)}</td>
    </>
  );
}
