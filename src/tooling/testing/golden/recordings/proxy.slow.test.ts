import { PROXY_GOLDEN } from '../proxy.ts';
import { testRecordings } from './testRecordings.ts';

testRecordings(PROXY_GOLDEN, 'rest');
