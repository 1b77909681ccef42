import { test } from 'vitest';
import { fuzzTable } from './fuzz-table.js';

test.each([
  1, 2, 3, 4, 5, 6, 6000142, 9500321, 9500437, 9500574, 9501059, 9501280, 9501467, 9501658, 9502088, 9502090,
  9502195, 9510476, 9510703, 9510738, 9520097, 11000088, 11000090, 113951576, 374539579, 805074845,
])('a table survives seed %i', (seed) => fuzzTable(seed));
