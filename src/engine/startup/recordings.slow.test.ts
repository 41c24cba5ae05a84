import { it } from 'vitest';
import {
  controlPlaneCases,
  expectAsRecorded,
} from '../../tooling/testing/controlPlaneRecordings.ts';

it.each(controlPlaneCases('rest'))('[SU4] %s', expectAsRecorded);
