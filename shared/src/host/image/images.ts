import type { InstanceName, NodeId, Proposal, RandomState, RunId } from '../../core/index.js';
import type { FaultsImage } from '../../faults/index.js';
import type { Recorder, Tally } from '../../trace/index.js';
import type { TestimonyImage } from '../evidence/testimony.js';
import type { InstanceImage } from '../instance.js';
import type { ClockFaultsImage } from '../lab/clock-faults.js';
import type { ClockImage } from '../lab/lab-clock.js';
import type { ArrivalsImage } from '../messages/arrivals.js';
import type { DecidedImage } from '../record/last-decided.js';
import type { WordsImage } from '../record/words-told.js';
import type { RunSpec } from '../run-spec.js';
import type { ExchangeImage, Parcel } from '../snapshots/snapshot-exchange.js';
import type { RequestsImage } from '../user-requests.js';

/**
 * The checkpoint of an idle run on one node. Caches and Byzantine behaviour are omitted: a restored node is
 * correct, and sends any snapshots that it had withheld.
 */
export type RunImage = Pick<RunSpec, 'run' | 'voters' | 'options'> & {
  readonly protocol: string;
  readonly random: RandomState;
  readonly clock: ClockImage;
  readonly faults: FaultsImage;
  readonly clockFaults: ClockFaultsImage;
  readonly peersUp: readonly NodeId[];
  readonly instances: readonly (readonly [
    name: InstanceName,
    instance: InstanceImage,
    wishes: readonly NodeId[],
  ])[];
  readonly arrivals: ArrivalsImage;
  readonly snapshots: ExchangeImage;
  readonly keptBack: readonly Parcel[];
  readonly testimony: TestimonyImage;
  readonly requests: RequestsImage;
  readonly decided: DecidedImage;
  readonly words: WordsImage;
  readonly proposals: readonly Proposal[];
};

/** The complete state of a runtime. */
export type HostImage = {
  readonly self: NodeId;
  readonly life: number;
  readonly clock: ClockImage;
  readonly numbers: Recorder['numbers'];
  readonly tallies: readonly (readonly [run: RunId, tally: Tally])[];
  readonly peersUp: readonly NodeId[];
  readonly runs: readonly RunImage[];
};
