import { POD_NETWORK_GOLDEN } from '../podnetwork.ts';
import { testRecordings } from './testRecordings.ts';

testRecordings(POD_NETWORK_GOLDEN, 'rest');
