import { byzantine } from '../features/byzantine/feature.js';
import { leases } from '../features/leases/feature.js';
import { membership } from '../features/membership/feature.js';
import { playground } from '../features/playground/feature.js';
import { polls } from '../features/polls/feature.js';
import { participation } from '../features/polls/participation-feature.js';
import { programs } from '../features/programs/feature.js';
import { raftExtensions } from '../features/raft-extensions/feature.js';
import { recordings } from '../features/recordings/feature.js';
import { classroom } from '../lessons/classroom/feature.js';
import { groups } from '../lessons/groups/feature.js';
import { groupLabs } from '../lessons/labs/feature.js';
import { plans } from '../lessons/plans/feature.js';
import { scenarios } from '../lessons/scenarios/feature.js';
import type { Feature } from '../screens/feature.js';
import { runScreensFeature } from '../screens/run-screens.js';

/** Every feature. Their slot contents, panels and shortcuts appear in this order. */
export const allFeatures: readonly Feature[] = [
  runScreensFeature,
  polls,
  participation,
  recordings,
  byzantine,
  scenarios,
  playground,
  raftExtensions,
  programs,
  groups,
  membership,
  leases,
  classroom,
  groupLabs,
  plans,
];
