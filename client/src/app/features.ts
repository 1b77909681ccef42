import { setCurriculum } from '../classroom/curriculum.js';
import { groups } from '../classroom/groups/feature.js';
import { groupLabs } from '../classroom/lab/feature.js';
import { classroom } from '../classroom/lesson-page/feature.js';
import { plans } from '../classroom/plans/feature.js';
import { polls } from '../classroom/polls/feature.js';
import { participation } from '../classroom/polls/participation-feature.js';
import { curriculum } from '../course/curriculum.js';
import { byzantine } from '../features/byzantine/feature.js';
import { membership } from '../features/membership/feature.js';
import { playground } from '../features/playground/feature.js';
import { programs } from '../features/programs/feature.js';
import { raftExtensions } from '../features/raft-extensions/feature.js';
import { recordings } from '../features/recordings/feature.js';
import type { Feature } from '../screens/feature.js';
import { runScreensFeature } from '../screens/run-screens.js';
import { scriptedFaults } from './scripted-faults/feature.js';

setCurriculum(curriculum);

/** Every feature. Their slot contents and shortcuts appear in this order. */
export const allFeatures: readonly Feature[] = [
  runScreensFeature,
  polls,
  participation,
  recordings,
  byzantine,
  scriptedFaults,
  playground,
  raftExtensions,
  programs,
  groups,
  membership,
  classroom,
  groupLabs,
  plans,
];
