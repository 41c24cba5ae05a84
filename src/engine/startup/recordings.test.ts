import { it } from 'vitest';
import {
  controlPlaneCases,
  expectAsRecorded,
} from '../../tooling/testing/controlPlaneRecordings.ts';

it.each(controlPlaneCases('sample'))('[SU4] %s', expectAsRecorded);
