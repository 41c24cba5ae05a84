import { SCHEDULER_GOLDEN } from '../scheduler.ts';
import { testRecordings } from './testRecordings.ts';

testRecordings(SCHEDULER_GOLDEN);
