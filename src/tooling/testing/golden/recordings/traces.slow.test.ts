import { TRACES_GOLDEN } from '../traces.ts';
import { testRecordings } from './testRecordings.ts';

testRecordings(TRACES_GOLDEN, 'rest');
