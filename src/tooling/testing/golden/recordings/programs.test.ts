import { PROGRAMS_GOLDEN } from '../programs.ts';
import { testRecordings } from './testRecordings.ts';

testRecordings(PROGRAMS_GOLDEN);
