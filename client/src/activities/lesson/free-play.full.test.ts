import { expect, it } from 'vitest';
import { findCoveredShapes } from '../../../testing/lessons/check-figure.js';
import { course } from '../../course/curriculum.js';
import { cluster as drawCluster } from '../../figure/parts/cluster.js';
import { Stage } from '../stage/stage.js';
import { findLessonPlaces, startFreePlay } from './free-play.js';
import { LessonSession } from './lesson-session.js';

it.each(course)('free play after $id takes a command, and has space for every caption', async (entry) => {
  const session = new LessonSession(entry);
  await session.follow(Number.POSITIVE_INFINITY, false);
  const cluster = await startFreePlay(session);
  const { voters, leader } = cluster.readStatus();
  expect(voters).toEqual(session.cluster.readStatus().voters);
  expect(leader).not.toBe(cluster.ownNode);
  await new Stage(cluster, cluster).submit(cluster.ownNode, 'tea');

  const caption = { name: 'Minji', role: { text: 'candidate, term 2' }, status: { text: 'voted for Minji' } };
  const panel = drawCluster({
    actors: voters.map((id) => ({ id, ...caption })),
    places: findLessonPlaces(session),
  });
  for (const height of [220, 270]) expect(findCoveredShapes(panel, { width: 366, height })).toEqual([]);
});
